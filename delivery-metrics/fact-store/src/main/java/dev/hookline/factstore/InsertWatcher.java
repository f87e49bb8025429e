package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.Map;
import java.util.function.Consumer;

/** Follows the inserts into one table of objects, so that a copy in memory stays current. */
public final class InsertWatcher {
  private final ClickHouseClient clickHouse;
  private final String table;
  private Position position = Position.START;

  /** Creates a watcher without sending a query. */
  public InsertWatcher(ClickHouseClient clickHouse, String table) {
    this.clickHouse = clickHouse;
    this.table = table;
  }

  /**
   * Runs a query on the rows that were inserted since the last successful poll. A row can be
   * reported again. Without inserts, it reads only metadata.
   *
   * @param query has {@code FROM %s}, which further conditions follow with {@code AND}
   * @param reset runs first if all rows count as new: at the start, and if rows may have vanished
   */
  public <T> void poll(
      String query,
      Map<String, String> parameters,
      Runnable reset,
      Class<T> type,
      Consumer<T> consumer) {
    Position next = new InsertLog(clickHouse).position();
    if (!next.continues(position)) {
      position = Position.START;
      reset.run();
    }
    if (next.hasNewRows(position, table)) {
      Sql newRows = Conditions.format(query, next.newRows(position, table));
      clickHouse.forEach(newRows.bindAll(parameters), type, consumer);
    }
    position = next;
  }
}
