package dev.hookline.simulator.command;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.EventIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stores the event time used for each explicit delivery id. A redelivery then has the same bytes;
 * otherwise it would be a conflict.
 */
final class SentTimestamps {

  private static final Duration RETENTION = Duration.ofDays(7);

  private final Path directory;
  private final Clock clock;

  SentTimestamps(Path directory, Clock clock) {
    this.directory = directory;
    this.clock = clock;
  }

  /** Returns the time stored in the last seven days, or else stores and returns {@code fresh}. */
  Instant of(EventIdentity identity, Instant fresh) throws IOException {
    Path file =
        directory.resolve(ContentHash.of(identity.toString().getBytes(StandardCharsets.UTF_8)));
    deleteExpired();
    try {
      return Instant.parse(Files.readString(file).strip());
    } catch (NoSuchFileException e) {
      Files.createDirectories(directory);
      Files.writeString(file, fresh.toString());
      return fresh;
    }
  }

  private void deleteExpired() throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    Instant oldest = clock.instant().minus(RETENTION);
    List<Path> files;
    try (Stream<Path> all = Files.list(directory)) {
      files = all.toList();
    }
    for (Path file : files) {
      if (Files.getLastModifiedTime(file).toInstant().isBefore(oldest)) {
        Files.deleteIfExists(file);
      }
    }
  }
}
