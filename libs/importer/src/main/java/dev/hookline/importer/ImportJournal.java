package dev.hookline.importer;

import static dev.hookline.importer.Payloads.object;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.provider.EventKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records until when each step has imported. The file only saves requests. It is ignored if events
 * were lost or the catalog has changed.
 */
record ImportJournal(Path file, Catalog catalog) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Returns until when each step has imported.
   *
   * @param storedKeys how many keys of events ClickHouse has now
   */
  Map<String, Instant> read(long storedKeys) throws IOException {
    Map<String, Instant> steps = new HashMap<>();
    try {
      JsonNode saved = Files.exists(file) ? JSON.readTree(file.toFile()) : object();
      if (saved.path("catalog").asText().equals(catalogDigest())
          && saved.path("keys").asLong() <= storedKeys) {
        saved
            .path("steps")
            .forEachEntry((step, until) -> steps.put(step, Instant.ofEpochSecond(until.asLong())));
      }
      return steps;
    } catch (JsonProcessingException truncated) {
      return steps;
    }
  }

  void write(Map<String, Instant> steps, long minStoredKeys) throws IOException {
    ObjectNode times = object();
    steps.forEach((step, until) -> times.put(step, until.getEpochSecond()));
    Files.createDirectories(file.getParent());
    Path temporary = file.resolveSibling(file.getFileName() + ".next");
    Files.writeString(
        temporary,
        object("catalog", catalogDigest(), "keys", minStoredKeys, "steps", times).toString());
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private String catalogDigest() {
    return EventKey.digest(
        List.of(
                catalog.deployments(),
                catalog.production(),
                catalog.incidents(),
                catalog.services())
            .toString());
  }
}
