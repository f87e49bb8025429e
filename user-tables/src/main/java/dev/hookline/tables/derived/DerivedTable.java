package dev.hookline.tables.derived;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;

/**
 * A derived table and its refreshes. It is a refreshable materialized view in the {@code
 * <database>_own} database, whose comment names its file and a checksum.
 *
 * @param view the qualified name
 * @param rows how many it has now; -1 if that is unknown
 * @param state as in {@code system.view_refreshes}, such as {@code Scheduled}
 * @param refreshedAt when the last successful refresh began, in epoch milliseconds, rounded down to
 *     a second; 0 if there was none since ClickHouse started
 * @param refreshMillis how long that refresh took
 * @param error the name of the last refresh's error, or an empty string. It omits the message,
 *     which can quote a payload
 * @param errorCode the code of that error, or 0
 * @param listedAt when this was read, like {@code refreshedAt} and never before it
 */
public record DerivedTable(
    String name,
    String view,
    String uuid,
    String comment,
    String file,
    String query,
    long rows,
    String state,
    long refreshedAt,
    long refreshMillis,
    String error,
    int errorCode,
    long listedAt) {

  /**
   * A user's copy of a table has the same comment, but another name. An erasure cancels a refresh
   * to start the next.
   */
  private static final String TABLES =
      """
      SELECT name, database || '.' || name AS view, toString(tables.uuid) AS uuid, comment,
          extract(comment, '^Managed by hookline migrate: (.+), checksum') AS file, as_select AS query,
          ifNull(toInt64(total_rows), -1) AS rows, state, refreshed_at, refresh_millis, error, error_code,
          toInt64(nowInBlock()) * 1000 AS listed_at
      FROM (SELECT database, name, uuid, comment, as_select, total_rows FROM system.tables
          WHERE database = {own:String} AND engine = 'MaterializedView') AS tables
      LEFT JOIN (
          SELECT view AS name, status AS state, ifNull(toInt64(last_success_time), 0) * 1000 AS refreshed_at,
              ifNull(last_success_duration_ms, 0) AS refresh_millis,
              if(exception = '' OR (exception = 'cancelled' AND status = 'Running'), '',
                  extract('(CANCELLED)' || exception, '(?s).*[(]([A-Z_]{4,})[)]')) AS error,
              toInt32OrZero(extract(exception, 'Code: ([0-9]+)')) AS error_code
          FROM system.view_refreshes WHERE database = {own:String}) AS refreshes USING (name)
      WHERE endsWith(lower(file), '/' || replaceRegexpOne(name, '^_new_', '') || '.sql') ORDER BY name""";

  /** Returns the tables. Without the optional grants for derived tables, there are none. */
  public static List<DerivedTable> list(ClickHouseClient client) {
    return listWithStaging(client).stream().filter(table -> !table.isStaging()).toList();
  }

  static List<DerivedTable> listWithStaging(ClickHouseClient client) {
    try {
      return client.list(
          Sql.of(TABLES).bind("own", client.database() + "_own"), DerivedTable.class);
    } catch (ClickHouseException e) {
      if (e.code() == ClickHouseException.ACCESS_DENIED) {
        return List.of();
      }
      throw e;
    }
  }

  /** Says why the table does not refresh, and what to do; an empty string if it does. */
  public String failure() {
    if (!error.isEmpty() && !wasInterrupted()) {
      return "The refresh of %s failed (%s). Run 'hookline migrate', which tries again and prints the error."
          .formatted(view, error);
    }
    return state.isEmpty() || state.equals("Disabled")
        ? "The refreshes of %s are stopped, so it is empty or outdated. Run 'hookline migrate', and correct the file if it reports an error."
            .formatted(view)
        : "";
  }

  /** Returns whether the last refresh failed only because of the state of the server. */
  boolean wasInterrupted() {
    return ClickHouseException.isTransient(errorCode);
  }

  boolean isStaging() {
    return name.startsWith("_new_");
  }

  /** Returns whether the table waits for its next refresh. */
  boolean isIdle() {
    return state.equals("Scheduled");
  }
}
