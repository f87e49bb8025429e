package dev.hookline.tables;

import static java.util.Objects.requireNonNull;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.changes.FeedReader;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.tables.aggregate.Aggregate;
import dev.hookline.tables.aggregate.AggregateCatalog;
import dev.hookline.tables.aggregate.AggregateUpdater;
import dev.hookline.tables.derived.DerivedTable;
import dev.hookline.tables.derived.DerivedTableTracker;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTableUpdater;
import dev.hookline.tables.typed.TypedTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps all the users' tables up to date, and knows until when each is complete. Nothing is
 * attached to the job's inserts, so no table can stop the job.
 *
 * <p>The watermarks are kept only in memory, so they cannot outlive the rows that they describe.
 * Several updaters may run at once. Only {@link #progress} is thread-safe.
 */
public final class TableUpdater {

  private final ClickHouseClient writer;
  private final FeedReader feed;
  private final Executor executor;
  private final Executor aggregateExecutor;
  private final Map<TypedTable, TypedTableUpdater> typed = new ConcurrentHashMap<>();
  private final Map<Aggregate, AggregateUpdater> aggregates = new ConcurrentHashMap<>();
  private final Map<String, DerivedTableTracker> derived = new HashMap<>();
  private FeedPosition definitionsAt = FeedPosition.START;
  private FeedPosition derivedTablesAt = FeedPosition.START;
  private List<DerivedTable> derivedTables = List.of();
  private long listedNanos;
  private volatile List<TableProgress> derivedProgress = List.of();
  private volatile boolean hasPolled;

  /**
   * Creates an updater, without contacting ClickHouse. The aggregates have their own executor, so
   * that slow rollups delay no typed table.
   */
  public TableUpdater(
      ClickHouseClient writer,
      Supplier<FeedPosition> feed,
      Executor executor,
      Executor aggregateExecutor) {
    this.writer = writer;
    this.feed = new FeedReader(writer, feed);
    this.executor = executor;
    this.aggregateExecutor = aggregateExecutor;
  }

  /** Creates an updater that reads a new position at each poll. */
  public TableUpdater(ClickHouseClient writer, Executor executor, Executor aggregateExecutor) {
    this(writer, () -> FeedPosition.read(writer), executor, aggregateExecutor);
  }

  /**
   * Starts the work that is due, and waits for none of it, so a slow table holds up no other table.
   * Call it every few seconds. It sends no query while the feed shows no change that concerns a
   * table, except that it lists any derived tables for each new position.
   *
   * @throws dev.hookline.clients.HooklineException if the tables cannot be listed
   */
  public void poll() {
    try {
      FeedPosition position = feed.poll();
      boolean isRedefined =
          !position.isSameServerRun(definitionsAt)
              || position.definitions() != definitionsAt.definitions();
      if (isRedefined) {
        listTables(position);
      }
      typed.values().forEach(updater -> updater.startIfIdle(executor));
      aggregates.forEach(
          (aggregate, updater) -> updater.startIfIdle(inputOf(aggregate), aggregateExecutor));
      pollDerivedTables(isRedefined);
      definitionsAt = position;
      hasPolled = true;
    } catch (RuntimeException e) {
      definitionsAt = FeedPosition.START;
      hasPolled = false; // ClickHouse may come back without some of its rows
      throw e;
    }
  }

  /**
   * Saves where each aggregate is, so that the next updater need not rebuild it. Call it after the
   * last poll, once the executors have finished.
   */
  public void savePositions() {
    aggregates.forEach((aggregate, updater) -> updater.savePosition(inputOf(aggregate)));
  }

  /** Returns what is known about the tables, for {@link UserTables#states}. */
  public List<TableProgress> progress() {
    return hasPolled
        ? Stream.concat(storedProgress().values().stream(), derivedProgress.stream()).toList()
        : List.of();
  }

  /** Returns the error of each table that cannot be filled. It may quote a payload. */
  public List<String> errors() {
    return Stream.concat(
            typed.values().stream().map(TypedTableUpdater::error),
            aggregates.values().stream().map(AggregateUpdater::error))
        .filter(error -> !error.isEmpty())
        .toList();
  }

  private TypedTableUpdater inputOf(Aggregate aggregate) {
    return requireNonNull(typed.get(aggregate.input()));
  }

  private void listTables(FeedPosition position) {
    List<TypedTable> tables = TypedTables.list(writer);
    List<Aggregate> shown =
        AggregateCatalog.listShown(writer).stream()
            .filter(aggregate -> tables.contains(aggregate.input()))
            .toList();
    typed.keySet().retainAll(tables);
    aggregates.keySet().retainAll(shown);
    for (TypedTable table : tables) {
      typed.computeIfAbsent(table, added -> new TypedTableUpdater(writer, feed, table));
    }
    for (Aggregate aggregate : shown) {
      aggregates.computeIfAbsent(
          aggregate, added -> new AggregateUpdater(writer, feed, aggregate, position));
    }
  }

  /** Returns the progress of the typed tables and the aggregates, by their stored names. */
  private Map<String, TableProgress> storedProgress() {
    Map<String, TableProgress> progress = new HashMap<>();
    typed.forEach((table, updater) -> progress.put(table.storedName(), updater.progress()));
    aggregates.values().stream()
        .map(AggregateUpdater::progress)
        .forEach(aggregate -> progress.put(aggregate.id(), aggregate));
    return progress;
  }

  private void pollDerivedTables(boolean isRedefined) {
    Map<String, TableProgress> inputs = storedProgress();
    FeedPosition position = feed.latest();
    boolean isNew = !position.equals(derivedTablesAt);
    if (isRedefined
        || derived.values().stream().anyMatch(tracker -> isNew || tracker.needsListing(inputs))) {
      derivedTables = DerivedTable.list(writer);
      derivedTablesAt = position;
      listedNanos = System.nanoTime();
      derived.keySet().retainAll(derivedTables.stream().map(DerivedTable::uuid).toList());
    }
    long millisSinceListing = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - listedNanos);
    List<TableProgress> progress = new ArrayList<>();
    for (DerivedTable table : derivedTables) {
      progress.add(
          derived
              .computeIfAbsent(table.uuid(), added -> new DerivedTableTracker(writer, table))
              .poll(table, inputs, position, table.listedAt() + millisSinceListing));
    }
    derivedProgress = progress;
  }
}
