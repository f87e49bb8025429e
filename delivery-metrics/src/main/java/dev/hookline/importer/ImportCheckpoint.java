package dev.hookline.importer;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The outcome of a connection's last scheduled import. A connection without a checkpoint is
 * imported at once.
 *
 * @param startedAt when the import started, by the local clock
 * @param until events before this time were imported
 * @param sent the number of missing events that were sent
 * @param skipped a summary of what was skipped, if anything
 */
public record ImportCheckpoint(
    Instant startedAt, Instant until, int sent, Optional<String> skipped) {

  private static final String EXTENSION = "checkpoint";

  /** Reads the checkpoint; empty until an import has finished. */
  public static Optional<ImportCheckpoint> read(ConnectionStore store, ConnectionStore.Key key) {
    Path file = store.file(key, EXTENSION);
    return Files.exists(file)
        ? Optional.of(Settings.load(file, ImportCheckpoint.class, Map.of()))
        : Optional.empty();
  }

  /** Replaces the checkpoint atomically. */
  public void write(ConnectionStore store, ConnectionStore.Key key) {
    ConnectionStore.writeFile(
        store.file(key, EXTENSION),
        JsonNodeFactory.instance
            .objectNode()
            .put("startedAt", startedAt.toString())
            .put("until", until.toString())
            .put("sent", sent)
            .put("skipped", skipped.orElse(null)));
  }
}
