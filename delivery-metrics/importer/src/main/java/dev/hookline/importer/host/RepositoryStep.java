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

/** One step of the import of a repository. */
public interface RepositoryStep {
  /** Returns the repository's full name. */
  String name();

  /** Returns the name of the default branch. */
  String defaultBranch();

  /** Returns the time at which the history starts. */
  Instant start();

  /** Returns the receiver of the repository's events. */
  MissingEventSender events();

  /** Returns the time before which unchanged objects are left out. */
  default Instant since() {
    return createdSince(Duration.ZERO);
  }

  /**
   * Like {@link #since}, for objects that are listed by creation time and can change for a while.
   */
  default Instant createdSince(Duration changesFor) {
    return Collections.max(List.of(start(), step().changedSince().minus(changesFor)));
  }

  /** Returns the step that is running. */
  default StepRun step() {
    return events().step();
  }

  /** Returns the organisation's catalog. */
  default Catalog catalog() {
    return step().catalog();
  }

  /** Imports each item of a list. It reports an item that fails. */
  default void forEach(String kind, Stream<? extends JsonNode> items, Consumer<JsonNode> action) {
    items.forEach(item -> attempt(kind, item, () -> action.accept(item)));
  }

  /** Imports one item. If that fails, it reports the item by its number, id or name. */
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
