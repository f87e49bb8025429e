package dev.hookline.tables;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.tables.derived.DerivedTable;
import dev.hookline.tables.derived.DerivedTableTracker;
import dev.hookline.tables.typed.EventPosition;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTableUpdater;
import dev.hookline.tables.typed.TypedTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Keeps all the users' tables up to date, and knows until when each is complete. Nothing is
 * attached to the job's inserts, so no table can stop the job.
 *
 * <p>The progress is kept only in memory, so it cannot outlive the rows that it describes. Several
 * updaters may run at once. Only {@link #progress} is thread-safe.
 */
public final class TableUpdater {

  private final ClickHouseClient writer;
  private final Executor executor;
  private final Map<TypedTable, TypedTableUpdater> typed = new ConcurrentHashMap<>();
  private final Map<String, DerivedTableTracker> derived = new HashMap<>();
  private volatile List<TableProgress> derivedProgress = List.of();
  private volatile boolean hasPolled;

  /** Creates an updater whose fills run on the executor. It does not contact ClickHouse. */
  public TableUpdater(ClickHouseClient writer, Executor executor) {
    this.writer = writer;
    this.executor = executor;
  }

  /**
   * Starts the work that is due, and waits for none of it, so a slow table holds up no other table.
   * Call it every few seconds. Without new events, it reads only ClickHouse's metadata.
   *
   * @throws dev.hookline.clients.HooklineException if the tables cannot be listed
   */
  public void poll() {
    try {
      pollTypedTables();
      pollDerivedTables();
      hasPolled = true;
    } catch (RuntimeException e) {
      hasPolled = false; // ClickHouse may come back without some of its rows
      throw e;
    }
  }

  /** Returns what is known about the tables, for {@link UserTables#states}. */
  public List<TableProgress> progress() {
    Stream<TableProgress> ofTyped = typed.values().stream().map(TypedTableUpdater::progress);
    return hasPolled ? Stream.concat(ofTyped, derivedProgress.stream()).toList() : List.of();
  }

  /** Returns the error of each table that cannot be filled. It may quote a payload. */
  public List<String> errors() {
    return typed.values().stream()
        .map(TypedTableUpdater::error)
        .filter(error -> !error.isEmpty())
        .toList();
  }

  private void pollTypedTables() {
    List<TypedTable> tables = TypedTables.list(writer);
    typed.keySet().retainAll(tables);
    if (!tables.isEmpty()) {
      EventPosition position = EventPosition.read(writer);
      for (TypedTable table : tables) {
        typed
            .computeIfAbsent(table, added -> new TypedTableUpdater(writer, table))
            .startIfIdle(position, executor);
      }
    }
  }

  private void pollDerivedTables() {
    Map<String, TableProgress> inputs = new HashMap<>();
    typed.forEach((table, updater) -> inputs.put(table.name(), updater.progress()));
    List<DerivedTable> tables = DerivedTable.list(writer);
    derived.keySet().retainAll(tables.stream().map(DerivedTable::uuid).toList());
    long now = tables.isEmpty() ? 0 : new UserTables(writer).now();
    List<TableProgress> progress = new ArrayList<>();
    for (DerivedTable table : tables) {
      progress.add(
          derived
              .computeIfAbsent(table.uuid(), added -> new DerivedTableTracker(writer, table))
              .poll(table, inputs, now));
    }
    derivedProgress = progress;
  }
}
