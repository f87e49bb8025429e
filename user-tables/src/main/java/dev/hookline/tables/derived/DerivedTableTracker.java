package dev.hookline.tables.derived;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.MissingValues;
import dev.hookline.tables.TableProgress;
import dev.hookline.tables.TableState;
import dev.hookline.tables.Watermark;
import dev.hookline.tables.aggregate.Aggregate;
import dev.hookline.tables.aggregate.AggregateCatalog;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Follows the refreshes of one derived table. The table is as complete as the typed tables and
 * aggregates that it reads were when its last refresh began.
 *
 * <p>ClickHouse refreshes on a schedule, which may be days. So the tracker starts a refresh itself
 * if the last one may have read incomplete tables, if it was interrupted, or if the table was
 * emptied. Not thread-safe.
 */
public final class DerivedTableTracker {

  /** The combined progress of the tables that the query reads. */
  private record Inputs(Watermark watermark, List<Long> generations) {

    static final Inputs UNKNOWN = new Inputs(Watermark.UNKNOWN, List.of());

    static Inputs of(List<TableProgress> tables) {
      return new Inputs(
          tables.stream()
              .map(TableProgress::watermark)
              .reduce(Watermark.at(Long.MAX_VALUE), Watermark::min),
          tables.stream().map(TableProgress::generation).toList());
    }
  }

  private final ClickHouseClient writer;
  private final List<String> inputNames;
  private DerivedTable previous;
  private Inputs atPreviousPoll;
  private Inputs beforeNextRefresh;
  private Inputs beforeLastRefresh;

  /**
   * Starts to follow a table. Its last refresh counts only if it has rows and reads no typed table.
   */
  public DerivedTableTracker(ClickHouseClient writer, DerivedTable table) {
    this.writer = writer;
    inputNames =
        Stream.concat(
                TypedTables.readBy(table.query(), writer).stream().map(TypedTable::storedName),
                AggregateCatalog.readBy(table.query(), writer).stream().map(Aggregate::storedName))
            .toList();
    previous = table;
    atPreviousPoll = inputNames.isEmpty() ? Inputs.of(List.of()) : Inputs.UNKNOWN;
    beforeNextRefresh = atPreviousPoll;
    beforeLastRefresh = table.rows() > 0 ? atPreviousPoll : Inputs.UNKNOWN;
  }

  /**
   * Returns the table's progress, and starts a refresh if it needs one.
   *
   * @param typed the progress of each typed table and aggregate by its stored name, from before
   *     {@code table} was read
   * @param now on ClickHouse's clock, in epoch milliseconds, from after {@code table} was read
   */
  public TableProgress poll(DerivedTable table, Map<String, TableProgress> typed, long now) {
    Inputs inputs =
        Inputs.of(
            inputNames.stream()
                .map(name -> typed.getOrDefault(name, TableProgress.unknown(name)))
                .toList());
    follow(table, inputs);
    // After its clock was set back, ClickHouse would wait until it has reached that time again.
    boolean isValid =
        table.refreshedAt() <= now
            && !table.wasInterrupted()
            && beforeLastRefresh.generations().equals(inputs.generations());
    Watermark watermark =
        isValid
            ? beforeLastRefresh.watermark().min(Watermark.at(table.refreshedAt()))
            : Watermark.UNKNOWN;
    if (!TableState.isRecent(watermark.oldest(), table.refreshedAt())
        && TableState.isRecent(inputs.watermark().oldest(), now)
        && table.isIdle()
        && table.failure().isEmpty()) {
      writer.execute(Sql.of("SYSTEM REFRESH VIEW " + table.view()));
    }
    return new TableProgress(
        table.uuid(), watermark, table.refreshedAt(), 0, "", MissingValues.NONE);
  }

  private void follow(DerivedTable table, Inputs inputs) {
    if (table.refreshedAt() != previous.refreshedAt()
        || table.refreshMillis() != previous.refreshMillis()) {
      beforeLastRefresh = beforeNextRefresh;
      // The next refresh may already be running, but it was not at the previous poll.
      beforeNextRefresh = atPreviousPoll;
    } else if (table.rows() == 0 && previous.rows() != 0) {
      beforeLastRefresh = Inputs.UNKNOWN;
    }
    if (table.isIdle()) {
      beforeNextRefresh = inputs;
    }
    atPreviousPoll = inputs;
    previous = table;
  }
}
