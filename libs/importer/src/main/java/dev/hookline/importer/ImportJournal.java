package dev.hookline.importer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records the finished steps of an incomplete import. The file only saves requests: without it an
 * import reads everything again, and still sends nothing twice.
 */
record ImportJournal(Path file) {
  private static final Pattern LINE = Pattern.compile("(\\d{1,12}) (.+) done");

  /** The steps by name, each with the time until which it has imported. */
  Map<String, Instant> finished() throws IOException {
    Map<String, Instant> steps = new HashMap<>();
    if (Files.exists(file)) {
      Files.readAllLines(file).stream()
          .map(LINE::matcher)
          .filter(Matcher::matches)
          .forEach(
              line ->
                  steps.put(line.group(2), Instant.ofEpochSecond(Long.parseLong(line.group(1)))));
    }
    return steps;
  }

  void add(String step, Instant until) throws IOException {
    Files.createDirectories(file.getParent());
    // The line break comes first: a kill may have truncated the previous line.
    Files.writeString(
        file,
        "\n" + until.getEpochSecond() + " " + step + " done",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  void remove() throws IOException {
    Files.deleteIfExists(file);
  }
}
