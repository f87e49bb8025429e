package dev.hookline.tables.derived;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.MissingValues;
import dev.hookline.tables.TableProgress;
import dev.hookline.tables.TableState;
import dev.hookline.tables.TableWatermark;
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
 * emptied.
 *
 * <p>While no event arrives, the feed's position advances only at each idle poll, and so do the
 * watermarks of the inputs. That time is no lag, so the tracker reports a refresh as earlier by the
 * time for which its inputs had nothing to do. The watermark itself is never raised. Not
 * thread-safe.
 */
public final class DerivedTableTracker {

  /**
   * The combined progress of the tables that the query reads.
   *
   * @param caughtUpAt the last poll at which they had reached the feed's position, in epoch
   *     milliseconds
   */
  private record Inputs(TableWatermark watermark, List<Long> generations, long caughtUpAt) {
    static final Inputs UNKNOWN = new Inputs(TableWatermark.UNKNOWN, List.of(), 0);
  }

  private final ClickHouseClient writer;
  private final List<String> inputNames;
  private DerivedTable previous;
  private Inputs atPreviousPoll;
  private Inputs beforeNextRefresh;
  private Inputs beforeLastRefresh;
  private long caughtUpAt;
  private boolean hasRequestedRefresh;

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
    atPreviousPoll = inputNames.isEmpty() ? inputs(Map.of()) : Inputs.UNKNOWN;
    beforeNextRefresh = atPreviousPoll;
    beforeLastRefresh = table.rows() > 0 ? atPreviousPoll : Inputs.UNKNOWN;
  }

  /**
   * Returns whether the next poll needs a new listing, although the feed's position is the same.
   */
  public boolean needsListing(Map<String, TableProgress> typed) {
    return hasRequestedRefresh
        || (!previous.isIdle() && previous.failure().isEmpty())
        || !inputs(typed).equals(atPreviousPoll);
  }

  /**
   * Returns the table's progress, and starts a refresh if it needs one.
   *
   * @param typed the progress of each typed table and aggregate by its stored name, from before
   *     {@code table} was read
   * @param now on ClickHouse's clock, in epoch milliseconds, from after {@code table} was read
   */
  public TableProgress poll(
      DerivedTable table, Map<String, TableProgress> typed, FeedPosition position, long now) {
    if (inputs(typed).watermark().oldest() >= position.readAt().toEpochMilli()) {
      caughtUpAt = now;
    }
    Inputs inputs = inputs(typed);
    follow(table, inputs);
    // After its clock was set back, ClickHouse would wait until it has reached that time again.
    boolean isValid =
        table.refreshedAt() <= now
            && !table.wasInterrupted()
            && beforeLastRefresh.generations().equals(inputs.generations());
    TableWatermark watermark =
        isValid
            ? beforeLastRefresh.watermark().min(TableWatermark.at(table.refreshedAt()))
            : TableWatermark.UNKNOWN;
    long due = due(table.refreshedAt(), watermark.oldest());
    hasRequestedRefresh =
        !TableState.isRecent(watermark.oldest(), due)
            && TableState.isRecent(inputs.watermark().oldest(), now)
            && table.isIdle()
            && table.failure().isEmpty();
    if (hasRequestedRefresh) {
      writer.execute(Sql.of("SYSTEM REFRESH VIEW " + table.view()));
    }
    return new TableProgress(table.uuid(), watermark, due, 0, "", MissingValues.NONE);
  }

  /**
   * Returns the start of the last refresh, less the idle time if it would seem to lag otherwise.
   */
  private long due(long refreshedAt, long watermark) {
    long idleMillis = Math.min(beforeLastRefresh.caughtUpAt(), refreshedAt) - watermark;
    boolean seemsToLag = watermark > 0 && !TableState.isRecent(watermark, refreshedAt);
    return seemsToLag && idleMillis > 0 ? refreshedAt - idleMillis : refreshedAt;
  }

  private Inputs inputs(Map<String, TableProgress> typed) {
    List<TableProgress> tables =
        inputNames.stream()
            .map(name -> typed.getOrDefault(name, TableProgress.unknown(name)))
            .toList();
    return new Inputs(
        tables.stream()
            .map(TableProgress::watermark)
            .reduce(TableWatermark.at(Long.MAX_VALUE), TableWatermark::min),
        tables.stream().map(TableProgress::generation).toList(),
        caughtUpAt);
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
