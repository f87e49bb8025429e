package dev.hookline.importer.host;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.importer.MissingEventSender;
import dev.hookline.importer.StepRun;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The context of one import step for a repository, independent of the git host. */
public interface RepositoryStep {
  /** Returns the repository's full name. */
  String name();

  String defaultBranch();

  /** Returns the start of the period to import, as the user requested it. */
  Instant start();

  /** Returns the sender that forwards this step's events to Hookline if they are missing there. */
  MissingEventSender events();

  /**
   * Returns the time from which this step looks for updated objects: {@link #start}, or a later
   * time if a previous import has already read the older updates.
   */
  default Instant since() {
    return createdSince(Duration.ZERO);
  }

  /**
   * Returns how far back to list objects that the API can filter only by creation time. An object
   * may still change for {@code changesFor} after its creation, so the result is that much earlier
   * than {@link #since}, but never before {@link #start}.
   */
  default Instant createdSince(Duration changesFor) {
    return Collections.max(List.of(start(), step().changedSince().minus(changesFor)));
  }

  default StepRun step() {
    return events().step();
  }

  default Catalog catalog() {
    return step().catalog();
  }

  /** Imports each item of a list. An item is reported as skipped if an API request for it fails. */
  default void forEach(String kind, Stream<? extends JsonNode> items, Consumer<JsonNode> action) {
    items.forEach(item -> attempt(kind, item, () -> action.accept(item)));
  }

  /**
   * Imports one item with {@link StepRun#attempt}. If it is skipped, the report names it by its
   * number, id or name.
   */
  default void attempt(String kind, JsonNode item, Runnable work) {
    String label =
        Stream.of("number", "iid", "id", "name")
            .filter(item::hasNonNull)
            .map(field -> item.get(field).asText())
            .findFirst()
            .orElse("");
    step().attempt(kind + " " + label, work);
  }
}
