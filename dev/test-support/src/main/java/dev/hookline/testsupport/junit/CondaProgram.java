package dev.hookline.testsupport.junit;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.hookline.standalone.servers.CacheDirectory;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.CachedDirectory;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Executables;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * An external program that a test needs. If it is not on the PATH, it is installed from conda-forge
 * into Hookline's cache directory.
 *
 * @param condaPackage the package that has the program; it is installed without its dependencies
 */
public record CondaProgram(String name, String condaPackage, String version) {

  private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(3);

  /**
   * Returns the program's file. If the program is not available, skips the test with the reason.
   */
  public Path findOrSkip() {
    try {
      return Executables.find(name).orElseGet(this::cached);
    } catch (StandaloneException e) {
      return abort(name + " is not available: " + e.getMessage());
    }
  }

  private Path cached() {
    Path directory = CacheDirectory.path().resolve(name + "-" + version);
    return CachedDirectory.get(directory, System.out::println, this::install).resolve(name);
  }

  private Path install(Path work) {
    Path micromamba =
        Executables.require("micromamba", "install it, or put " + name + " on the PATH");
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
            condaPackage + "=" + version);
    CommandOutput.check(work, INSTALL_TIMEOUT, command);
    return prefix.resolve("bin");
  }
}
