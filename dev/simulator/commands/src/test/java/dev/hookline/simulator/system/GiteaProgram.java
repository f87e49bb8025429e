package dev.hookline.simulator.system;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.hookline.standalone.servers.CacheDirectory;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.CachedDirectory;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Executables;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Finds Gitea on the PATH, or installs it from conda-forge into the cache. */
final class GiteaProgram {

  private static final String VERSION = "1.25.5";
  private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(3);

  private GiteaProgram() {}

  /** Returns the program's file. If Gitea cannot run here, skips the test with the reason. */
  static Path findOrSkip() {
    try {
      Executables.require("git", "install it");
      return Executables.find("gitea").orElseGet(GiteaProgram::cached);
    } catch (StandaloneException e) {
      return abort("Gitea is not available: " + e.getMessage());
    }
  }

  private static Path cached() {
    Path directory = CacheDirectory.path().resolve("gitea-" + VERSION);
    return CachedDirectory.get(directory, System.out::println, GiteaProgram::install)
        .resolve("gitea");
  }

  /** The program needs only the system's C library and git, so it is installed alone. */
  private static Path install(Path work) {
    Path micromamba = Executables.require("micromamba", "install it, or put gitea on the PATH");
    Path prefix = work.resolve("environment");
    List<String> command =
        List.of(
            micromamba.toString(),
            "create",
            "--yes",
            "--quiet",
            "--no-deps",
            "--prefix=" + prefix,
            "--override-channels",
            "--channel=conda-forge",
            "gitea=" + VERSION);
    CommandOutput output = CommandOutput.of(work, INSTALL_TIMEOUT, command);
    if (output.exitCode() != 0) {
      throw new StandaloneException("micromamba failed: " + output.text());
    }
    return prefix.resolve("bin");
  }
}
