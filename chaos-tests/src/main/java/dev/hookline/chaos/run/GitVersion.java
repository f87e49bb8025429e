package dev.hookline.chaos.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;

/** Identifies the code under test. */
final class GitVersion {

  private GitVersion() {}

  /**
   * Returns the short commit hash, followed by {@code +changes} if there are uncommitted changes.
   * Returns {@code unknown} if git fails.
   */
  static String of(Path checkout) {
    ProcessBuilder git =
        new ProcessBuilder("git", "describe", "--always", "--exclude=*", "--dirty=+changes")
            .directory(checkout.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (var output = git.start().inputReader(StandardCharsets.UTF_8)) {
      return Objects.requireNonNullElse(output.readLine(), "unknown");
    } catch (IOException e) {
      return "unknown";
    }
  }
}
