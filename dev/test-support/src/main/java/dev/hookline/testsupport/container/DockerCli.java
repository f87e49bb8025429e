package dev.hookline.testsupport.container;

import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.CommandOutput;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that Docker is running and pulls missing images. It uses the {@code docker} command to
 * fail fast, because Testcontainers would retry each failed pull for two minutes.
 */
final class DockerCli {

  /** The timeout of each {@code docker} command, including a pull. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private DockerCli() {}

  /** Pulls the missing images. Returns the first error, or empty if all images are ready to run. */
  static Optional<String> prepare(List<String> images) {
    Optional<String> error = run("version");
    for (String image : images) {
      if (error.isEmpty() && run("image", "inspect", image).isPresent()) {
        error = run("pull", image);
      }
    }
    return error;
  }

  /** Runs one {@code docker} command, and returns its error message, or empty if it succeeded. */
  private static Optional<String> run(String... arguments) {
    List<String> command = Stream.concat(Stream.of("docker"), Stream.of(arguments)).toList();
    try {
      CommandOutput output =
          CommandOutput.of(Path.of(System.getProperty("java.io.tmpdir")), TIMEOUT, command);
      return output.exitCode() == 0
          ? Optional.empty()
          : Optional.of("`" + String.join(" ", command) + "` failed: " + output.lastLine());
    } catch (StandaloneException e) {
      return Optional.of(e.getMessage());
    }
  }
}
