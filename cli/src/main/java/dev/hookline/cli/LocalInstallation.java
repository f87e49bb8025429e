package dev.hookline.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * An installation that {@code hookline up} runs on this machine.
 *
 * @param file its installation file
 * @param phase {@code starting}, {@code ready} or {@code stopping}
 * @param fullDisk the problem and its remedy, if the disk of its home is full
 */
public record LocalInstallation(
    Path file, String phase, List<LocalProcess> processes, Optional<String> fullDisk) {

  /**
   * One of its processes.
   *
   * @param name such as {@code kafka} or {@code flink-tm-1}
   * @param state {@code up}, {@code restarting}, or {@code stopped} for a recovery or a full disk
   */
  public record LocalProcess(String name, String state, long pid) {}

  /** Finds the installation that is up in the context's home directory. */
  public static Optional<LocalInstallation> find(CliContext context) {
    return CliPlugin.all().stream()
        .flatMap(plugin -> plugin.localInstallation(context).stream())
        .findFirst();
  }
}
