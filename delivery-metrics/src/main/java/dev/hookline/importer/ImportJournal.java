package dev.hookline.importer;

import static dev.hookline.clients.JsonObjects.object;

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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A file that records which steps of an import have finished, and what they skipped. It only saves
 * API requests, so it is safe to lose. It is ignored if, since it was written, ClickHouse has lost
 * events or the catalog's deployments, production environments, incidents or services have changed.
 */
record ImportJournal(Path file, Catalog catalog) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * The content of a journal.
   *
   * @param steps the time up to which each finished step has imported, by the step's key
   * @param skipped what the finished steps could not read
   */
  record Entries(Map<String, Instant> steps, List<String> skipped) {}

  /**
   * Reads the journal into mutable collections. They are empty if the file is missing, corrupt or
   * outdated.
   *
   * @param storedKeys the number of event keys that ClickHouse contains now
   */
  Entries read(long storedKeys) throws IOException {
    Entries entries = new Entries(new HashMap<>(), new ArrayList<>());
    try {
      JsonNode saved = Files.exists(file) ? JSON.readTree(file.toFile()) : object();
      if (saved.path("catalog").asText().equals(catalogDigest())
          && saved.path("keys").asLong() <= storedKeys) {
        saved
            .path("steps")
            .forEachEntry(
                (step, until) -> entries.steps().put(step, Instant.ofEpochSecond(until.asLong())));
        saved.path("skipped").forEach(line -> entries.skipped().add(line.asText()));
      }
      return entries;
    } catch (JsonProcessingException truncated) {
      return entries;
    }
  }

  void write(Entries entries, long minStoredKeys) throws IOException {
    ObjectNode times = object();
    entries.steps().forEach((step, until) -> times.put(step, until.getEpochSecond()));
    Files.createDirectories(file.getParent());
    Path temporary = file.resolveSibling(file.getFileName() + ".next");
    Files.writeString(
        temporary,
        object(
                "catalog",
                catalogDigest(),
                "keys",
                minStoredKeys,
                "steps",
                times,
                "skipped",
                entries.skipped())
            .toString());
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
