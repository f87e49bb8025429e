package dev.hookline.standalone.supervisor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects checkpoints in a data directory that was moved or copied. They name their files by
 * absolute paths, so Flink would not find them, or would read and delete those of the original.
 */
final class MovedCheckpoints {
  private static final Pattern FILE =
      Pattern.compile(
          "file:(/\\P{Cntrl}*/flink/state/checkpoints)/([\\w/-]+/\\p{XDigit}{8}-[\\p{XDigit}-]{27})");

  private MovedCheckpoints() {}

  /** Returns whether a checkpoint looks for one of this folder's files in another folder. */
  static boolean areIn(Path checkpoints) {
    if (!Files.isDirectory(checkpoints)) {
      return false;
    }
    try (Stream<Path> files = Files.walk(checkpoints)) {
      for (Path metadata : files.filter(file -> file.endsWith("_metadata")).toList()) {
        Matcher named = FILE.matcher(new String(Files.readAllBytes(metadata), UTF_8));
        while (named.find()) {
          Path folder = Path.of(named.group(1));
          // Small state is within the metadata, under the name of a file that does not exist.
          if (Files.exists(checkpoints.resolve(named.group(2)))
              && !(Files.exists(folder) && Files.isSameFile(folder, checkpoints))) {
            return true;
          }
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + checkpoints, e);
    }
  }
}
