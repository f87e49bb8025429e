package dev.hookline.factstore;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Polls one object table for new rows, so that the caller can keep an in-memory copy up to date.
 */
public final class InsertWatcher {
  private final ClickHouseClient clickHouse;
  private final Supplier<FeedPosition> feed;
  private final String table;
  private FeedPosition position = FeedPosition.START;

  public InsertWatcher(ClickHouseClient clickHouse, Supplier<FeedPosition> feed, String table) {
    this.clickHouse = clickHouse;
    this.feed = feed;
    this.table = table;
  }

  /**
   * Runs a query on the rows that were inserted since the last successful poll. A row may be
   * reported more than once. If nothing was inserted, it sends no query.
   *
   * @param query must contain {@code FROM %s}. The placeholder expands to the table and a WHERE
   *     clause, so further conditions must start with {@code AND}.
   * @param reset must clear the caller's copy, because all rows are about to be reported. It is
   *     called at the first poll and whenever rows may have been deleted.
   */
  public <T> void poll(
      String query,
      Map<String, String> parameters,
      Runnable reset,
      Class<T> type,
      Consumer<T> consumer) {
    FeedPosition next = feed.get();
    if (!InsertFinder.continues(position, next)) {
      position = FeedPosition.START;
      reset.run();
    }
    if (InsertFinder.hasNewRows(position, next, table)) {
      Sql newRows = Conditions.format(query, InsertFinder.newRows(position, next, table));
      clickHouse.forEach(newRows.bindAll(parameters), type, consumer);
    }
    position = next;
  }
}
