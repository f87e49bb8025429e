package dev.hookline.standalone.servers.launch;

import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The result of a command that has exited.
 *
 * @param text the command's stdout and stderr
 */
public record CommandOutput(int exitCode, String text) {
  /**
   * Runs a command and waits for it to exit.
   *
   * @param directory its working directory
   * @throws StandaloneException if it cannot be started or does not end within the timeout
   */
  public static CommandOutput of(Path directory, Duration timeout, List<String> command) {
    try {
      Path log = Files.createTempFile(directory, "output-", ".log");
      try (ChildProcess process =
          ChildProcess.builder(command.get(0), command)
              .environment(Map.of("LC_ALL", "C", "DEBIAN_FRONTEND", "noninteractive"))
              .workingDirectory(directory)
              .log(log)
              .start()) {
        if (!process.awaitExit(timeout)) {
          throw new StandaloneException(
              String.format(
                  "`%s` still runs after %d minutes%n%s",
                  String.join(" ", command), timeout.toMinutes(), process.logTail()));
        }
        return new CommandOutput(process.exitCode(), Files.readString(log).strip());
      } finally {
        Files.delete(log);
      }
    } catch (IOException e) {
      throw new StandaloneException("cannot run " + command.get(0) + ": " + e.getMessage(), e);
    }
  }

  /** Runs a command as {@link #of} does, and also throws if its exit code is not 0. */
  public static void check(Path directory, Duration timeout, List<String> command) {
    CommandOutput output = of(directory, timeout, command);
    if (output.exitCode != 0) {
      throw new StandaloneException(
          "`%s` failed with exit code %d%n%s"
              .formatted(String.join(" ", command), output.exitCode, output.text));
    }
  }

  /** Returns the last line, for an error message. */
  public String lastLine() {
    return text.isEmpty() ? "no output" : text.substring(text.lastIndexOf('\n') + 1);
  }
}
