package dev.hookline.chaos.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The code that runs, so that a report can be repeated. */
final class CodeVersion {

  private static final int MOST_BYTES = 100;

  private CodeVersion() {}

  /**
   * The short name of the checkout's commit, with {@code +changes} when the tree is not clean;
   * {@code unknown} without git.
   */
  static String of(Path root) {
    List<String> describe =
        List.of(
            "git",
            "-C",
            root.toString(),
            "describe",
            "--always",
            "--exclude=*",
            "--dirty=+changes");
    try {
      Process git =
          new ProcessBuilder(describe).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      try (InputStream output = git.getInputStream()) {
        String name = new String(output.readNBytes(MOST_BYTES), StandardCharsets.UTF_8).strip();
        return name.isEmpty() ? "unknown" : name;
      }
    } catch (IOException e) {
      return "unknown";
    }
  }
}
