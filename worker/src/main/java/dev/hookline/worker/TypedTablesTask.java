package dev.hookline.worker;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.tables.typed.EventPosition;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTableFiller;
import dev.hookline.tables.typed.TypedTables;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Fills the typed tables. Nothing is attached to the job's inserts, so no table can stop the job. A
 * round starts a short run for each table whose previous run has ended, and waits for none of them,
 * so a slow table holds up no other table. It reports the outcomes of the runs that have ended.
 */
final class TypedTablesTask implements PeriodicTask {
  /** A round without new events only reads ClickHouse's metadata. */
  static final Duration INTERVAL = Duration.ofSeconds(2);

  /** A run starts no statement after this time, because new events and other tables may wait. */
  private static final Duration RUN_TIME = Duration.ofSeconds(3);

  /** Each statement uses one of ClickHouse's cores. */
  private static final int MAX_CONCURRENT_RUNS = 4;

  /**
   * How a run ended.
   *
   * @param filler null after a failure, so that the next run compares all ids again
   * @param failure null unless the run failed
   */
  private record Outcome(
      @Nullable TypedTableFiller filler, boolean isIncomplete, @Nullable String failure) {}

  private final ClickHouseClient writer;
  private final ExecutorService executor = Executors.newFixedThreadPool(MAX_CONCURRENT_RUNS);
  private final Map<TypedTable, CompletableFuture<Outcome>> runs = new HashMap<>();
  private final Map<TypedTable, Outcome> outcomes = new HashMap<>();

  TypedTablesTask(ClickHouseClient writer) {
    this.writer = writer;
  }

  @Override
  public void runOnce() {
    List<TypedTable> tables = TypedTables.list(writer);
    runs.keySet().retainAll(tables);
    outcomes.keySet().retainAll(tables);
    if (tables.isEmpty()) {
      return;
    }
    EventPosition position = EventPosition.read(writer);
    tables.forEach(table -> startRunIfIdle(table, position));
    String failures =
        outcomes.values().stream()
            .map(Outcome::failure)
            .filter(Objects::nonNull)
            .collect(Collectors.joining("; "));
    if (!failures.isEmpty()) {
      throw HooklineException.error(failures);
    }
  }

  private void startRunIfIdle(TypedTable table, EventPosition position) {
    CompletableFuture<Outcome> previous = runs.get(table);
    if (previous != null) {
      if (!previous.isDone()) {
        return;
      }
      outcomes.put(table, previous.join());
    }
    TypedTableFiller filler = previous == null ? null : previous.join().filler();
    runs.put(table, CompletableFuture.supplyAsync(() -> run(table, filler, position), executor));
  }

  private Outcome run(
      TypedTable table, @Nullable TypedTableFiller previous, EventPosition position) {
    try {
      TypedTableFiller filler =
          previous != null && previous.canContinue(position)
              ? previous
              : new TypedTableFiller(writer, table, position);
      filler.fill(position, RUN_TIME);
      return new Outcome(filler, filler.isIncomplete(), null);
    } catch (ClickHouseException e) {
      String failure = e.isRejected() ? TypedTables.describeFailure(table, e) : e.getMessage();
      return new Outcome(null, /* isIncomplete= */ true, failure);
    }
  }

  @Override
  public String warning() {
    return outcomes.entrySet().stream()
        .filter(entry -> entry.getValue().isIncomplete())
        .map(entry -> "the typed table " + entry.getKey().name() + " still lacks some events")
        .collect(Collectors.joining("; "));
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
