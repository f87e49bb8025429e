package dev.hookline.schema.objects;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.provider.NormalizedEvent;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Runs the providers over the stored payloads. It reads {@code normalized_events} in pages, because
 * the server buffers each result and limits the time of a query. A read-only user is enough.
 */
public final class StoredEvents {

  /** The sorting key of {@code normalized_events}. */
  public static final String KEY = "org, source, event_type, payload_time, event_id";

  private static final List<String> KEY_COLUMNS = List.of(KEY.split(", ", -1));
  private static final int MAX_PAGE_ROWS = 50_000;
  private static final long MAX_PAGE_BYTES = 256L << 20;

  private final ClickHouseClient clickHouse;
  private final int maxPageRows;

  /** Reads the client's database. */
  public StoredEvents(ClickHouseClient clickHouse) {
    this(clickHouse, MAX_PAGE_ROWS);
  }

  StoredEvents(ClickHouseClient clickHouse, int maxPageRows) {
    this.clickHouse = clickHouse;
    this.maxPageRows = maxPageRows;
  }

  /** Passes every event that was stored before the call, and some that are stored during it. */
  public void read(Consumer<StoredEvent> reader) {
    read(page -> "true", reader);
  }

  /**
   * Like {@link #read(Consumer)}, for some events.
   *
   * @param filter returns an SQL condition on the columns of {@link #KEY}. Its argument is such a
   *     condition for the current page, which keeps a subquery small
   */
  public void read(UnaryOperator<String> filter, Consumer<StoredEvent> reader) {
    UnaryOperator<String> filtered = page -> page + " AND " + filter.apply(page);
    for (String months : monthRanges(filtered.apply("true"))) {
      String rest = months;
      for (List<String> last = lastKey(filtered.apply(rest));
          !last.isEmpty();
          last = lastKey(filtered.apply(rest))) {
        readPage(filtered.apply(rest + " AND NOT " + after(last, 0)), reader);
        rest = months + " AND " + after(last, 0);
      }
    }
  }

  /**
   * Returns SQL conditions that cover the months with such events. Small months share one, about a
   * page at a time: each condition costs three queries, and one sender can fill 1,560 months.
   */
  List<String> monthRanges(String condition) {
    List<String> ranges = new ArrayList<>();
    clickHouse.rows(
        """
        SELECT min(month) AS first, max(month) FROM (
            SELECT month, sum(events) OVER (ORDER BY month) AS total
            FROM (SELECT toYYYYMM(payload_time) AS month, count() AS events
                  FROM normalized_events WHERE %s GROUP BY month))
        GROUP BY intDiv(total - 1, %d) ORDER BY first"""
            .formatted(condition, maxPageRows),
        row ->
            ranges.add(
                "toYYYYMM(payload_time) BETWEEN "
                    + row.get(0).asInt()
                    + " AND "
                    + row.get(1).asInt()));
    return ranges;
  }

  /** Returns the last key of the next page as SQL literals; empty if no row is left. */
  private List<String> lastKey(String condition) {
    List<String> key = new ArrayList<>();
    clickHouse.rows(
        """
        SELECT %1$s FROM (
            SELECT %1$s, sum(least(payload_size, %2$d)) OVER (ORDER BY %1$s ROWS UNBOUNDED PRECEDING) AS bytes
            FROM (SELECT %1$s, payload_size FROM normalized_events WHERE %3$s ORDER BY %1$s LIMIT %4$d))
        WHERE bytes <= %5$d ORDER BY (%1$s) DESC LIMIT 1"""
            .formatted(
                KEY,
                NormalizedEvent.Payload.MAX_STORED_BYTES,
                condition,
                maxPageRows,
                MAX_PAGE_BYTES),
        row -> row.forEach(value -> key.add(Literals.of(value.asText()))));
    return key;
  }

  /** Compares column by column, because the primary index does not serve a comparison of tuples. */
  private static String after(List<String> key, int from) {
    String column = KEY_COLUMNS.get(from);
    String greater = column + " > " + key.get(from);
    return from == key.size() - 1
        ? greater
        : "(%s OR (%s = %s AND %s))"
            .formatted(greater, column, key.get(from), after(key, from + 1));
  }

  private void readPage(String condition, Consumer<StoredEvent> reader) {
    // With WHERE, FINAL would read the payloads of other events too.
    String sql =
        "SELECT %s FROM normalized_events FINAL PREWHERE %s SETTINGS max_block_size = 1024, max_threads = 2"
            .formatted(StoredEvent.COLUMNS, condition);
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(clickHouse.run(sql, "RowBinary"), 1 << 16))) {
      for (in.mark(1); in.read() >= 0; in.mark(1)) {
        in.reset();
        reader.accept(StoredEvent.read(in));
      }
    } catch (IOException e) {
      throw HooklineException.error(
          "ClickHouse at " + clickHouse.url() + " stopped sending the events: " + e, e);
    }
  }
}
