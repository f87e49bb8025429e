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

  /** Returns one line for each process that is not up, except Redis, which only saves work. */
  public List<String> outages() {
    return processes.stream()
        .filter(process -> !process.state().equals("up") && !process.name().equals("redis"))
        .map(process -> "the process %s is %s".formatted(process.name(), describe(process)))
        .toList();
  }

  private String describe(LocalProcess process) {
    if (!process.state().equals("stopped")) {
      return process.state() + ": see 'hookline logs " + process.name() + "'";
    }
    return fullDisk.isPresent()
        ? "stopped while the disk is full"
        : "stopped for a recovery: if that was interrupted, run 'hookline recover' again";
  }

  /** Finds the installation that is up in the context's home directory. */
  public static Optional<LocalInstallation> find(CliContext context) {
    return CliPlugin.all().stream()
        .flatMap(plugin -> plugin.localInstallation(context).stream())
        .findFirst();
  }
}
