package dev.hookline.status;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.status.Observation.Concern;
import dev.hookline.status.Observation.Measurement;
import dev.hookline.status.Observation.OldestRefresh;
import dev.hookline.status.Observation.UnfitValues;
import dev.hookline.status.Observation.Warning;
import dev.hookline.tables.RefusedFiles;
import dev.hookline.tables.TableProgress;
import dev.hookline.tables.TableState;
import dev.hookline.tables.UserTables;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the users' tables that are broken or lagging. It gets the list of tables from ClickHouse,
 * and their progress from the worker.
 */
final class TableProbe {

  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  private static final String BEHIND =
      "The worker has not yet brought %s up to date. If this lasts, check its 'tables' task with 'hookline status', and run 'hookline migrate'.";

  private static final String UNFIT =
      "Some values do not fit the type of their column, so they are NULL and sums leave them out: %s. Change the type and run 'hookline migrate', or see docs/read/typed-tables.md#values-that-do-not-fit.";

  private static final String UNREADABLE =
      ": some payloads could not be read (over 1 MiB, expired, erased, malformed, or with an array of over 10,000 elements), so their rows lack values. The Pipeline page counts them.";

  private TableProbe() {}

  /**
   * Reports the typed and derived tables that are broken or lagging. Only the worker knows their
   * progress, so without a worker no table is known to be up to date.
   */
  static List<Observation> read(ClickHouseClient clickHouse, Optional<URI> worker) {
    try {
      String progress = worker.flatMap(address -> Health.body(address, "/tables")).orElse("[]");
      return evaluate(
          new UserTables(clickHouse)
              .states(List.of(JSON.readValue(progress, TableProgress[].class))),
          RefusedFiles.read(clickHouse));
    } catch (IOException | HooklineException e) {
      return List.of(
          new Concern(
              Completeness.warning(
                  "Status unknown",
                  "The typed and derived tables could not be checked: " + e.getMessage())));
    }
  }

  static List<Observation> evaluate(List<TableState> tables, List<String> refusedFiles) {
    List<Observation> found = new ArrayList<>();
    List<String> failures =
        Stream.concat(refusedFiles.stream(), tables.stream().map(TableState::failure))
            .filter(text -> !text.isEmpty())
            .toList();
    found.add(new Measurement(Figure.BROKEN_TABLES, failures.size()));
    if (!failures.isEmpty()) {
      found.add(new Concern(Completeness.bad("A table is broken", String.join(" ", failures))));
    }
    String lagging =
        tables.stream()
            .filter(table -> table.failure().isEmpty() && !table.isUpToDate())
            .map(TableState::name)
            .collect(Collectors.joining(", "));
    if (!lagging.isEmpty()) {
      found.add(new Concern(Completeness.warning("Data is behind", BEHIND.formatted(lagging))));
    }
    List<String> unfit = new ArrayList<>();
    for (TableState table : tables) {
      table.missing().unfitColumns().forEach(column -> unfit.add(table.name() + "." + column));
      if (table.missing().hasUnreadablePayloads()) {
        found.add(new Warning(table.name() + UNREADABLE));
      }
    }
    if (!unfit.isEmpty()) {
      found.add(new UnfitValues(UNFIT.formatted(String.join(", ", unfit))));
    }
    tables.stream()
        .filter(TableState::hasSchedule)
        .min(Comparator.comparingLong(TableState::due))
        .ifPresent(
            table -> found.add(new OldestRefresh(table.name(), Instant.ofEpochMilli(table.due()))));
    return found;
  }
}
