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
 * were lost or the catalog needs other ones.
 */
record ImportJournal(Path file, Catalog catalog) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Returns the time by step.
   *
   * @param storedKeys how many keys of events ClickHouse has now
   */
  Map<String, Instant> read(long storedKeys) throws IOException {
    Map<String, Instant> steps = new HashMap<>();
    try {
      JsonNode last = Files.exists(file) ? JSON.readTree(file.toFile()) : object();
      if (last.path("catalog").asText().equals(rules())
          && last.path("keys").asLong() <= storedKeys) {
        last.path("steps")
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
    Path next = file.resolveSibling(file.getFileName() + ".next");
    Files.writeString(
        next, object("catalog", rules(), "keys", minStoredKeys, "steps", times).toString());
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private String rules() {
    return EventKey.digest(
        List.of(
                catalog.deployments(),
                catalog.production(),
                catalog.incidents(),
                catalog.services())
            .toString());
  }
}
