package dev.hookline.importer.git;

import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.Bodies;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The events of one import, and the objects that the provider makes of them. */
record Imported(List<OutgoingDelivery> events, List<ModelObject> objects, List<String> warnings) {

  static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");

  static Imported from(Path directory) throws IOException {
    return from(directory, "");
  }

  static Imported from(Path directory, String branch) throws IOException {
    return from(directory, branch, NOW);
  }

  static Imported from(Path directory, String branch, Instant now) throws IOException {
    Imported imported = new Imported(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    try (GitClone git = GitClone.open(directory, "", branch, imported.warnings::add)) {
      new GitImport(git, "acme", imported.events::add, imported.warnings::add, step -> {})
          .run(StoredHistory.unknown(), now);
    }
    for (OutgoingDelivery event : imported.events) {
      imported.objects.addAll(
          Bodies.normalize(event.identity(), event.eventType(), event.body(), Instant.now())
              .objects());
    }
    return imported;
  }

  <T> List<T> all(Class<T> type) {
    return objects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  List<String> commitEventIds() {
    return events.stream()
        .filter(event -> event.eventType().equals("commits"))
        .map(event -> event.identity().eventId())
        .toList();
  }
}
