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
 * Records which steps have finished, and what they skipped. The file only saves requests. It is
 * ignored if events were lost or the catalog has changed.
 */
record ImportJournal(Path file, Catalog catalog) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * What the journal records.
   *
   * @param steps until when each finished step has imported, by its key
   * @param skipped what these steps could not read
   */
  record Entries(Map<String, Instant> steps, List<String> skipped) {}

  /**
   * Returns the entries, which the caller may change.
   *
   * @param storedKeys how many keys of events ClickHouse has now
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
