package dev.hookline.schema.objects;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.custom.CustomSources;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Runs the providers over the stored payloads. It reads {@code normalized_events} in pages, because
 * the server buffers each result and limits the time of a query. A read-only user is enough.
 */
public final class StoredEventReader {

  /** The sorting key of {@code normalized_events}. */
  public static final String KEY = "org, source, event_type, payload_time, event_id";

  /** The events that are read. Those of custom sources never produce objects. */
  public static final String MAY_HAVE_OBJECTS =
      "NOT startsWith(source, '" + CustomSources.PREFIX + "')";

  private static final List<String> KEY_COLUMNS = List.of(KEY.split(", ", -1));
  private static final String IN_MONTHS =
      "toYYYYMM(payload_time) BETWEEN {first_month:UInt32} AND {last_month:UInt32}";
  private static final int MAX_PAGE_ROWS = 50_000;
  private static final long MAX_PAGE_BYTES = 256L << 20;

  /** A range of months as {@code YYYYMM}, both inclusive. */
  record Months(int first, int last) {}

  private record Key(
      String org, String source, String eventType, Instant payloadTime, String eventId) {
    /** Names the values as {@link #isAfter} expects them. */
    Map<String, Object> parameters(String name) {
      return Map.of(
          name + "_org",
          org,
          name + "_source",
          source,
          name + "_event_type",
          eventType,
          name + "_payload_time",
          payloadTime,
          name + "_event_id",
          eventId);
    }
  }

  private final ClickHouseClient clickHouse;
  private final int maxPageRows;

  /** Reads the client's database. */
  public StoredEventReader(ClickHouseClient clickHouse) {
    this(clickHouse, MAX_PAGE_ROWS);
  }

  StoredEventReader(ClickHouseClient clickHouse, int maxPageRows) {
    this.clickHouse = clickHouse;
    this.maxPageRows = maxPageRows;
  }

  /**
   * Passes every such event that was stored before the call, and some that are stored during it.
   */
  public void read(Consumer<StoredEvent> reader) {
    read(page -> "true", Map.of(), reader);
  }

  /**
   * Like {@link #read(Consumer)}, for some events.
   *
   * @param filter returns an SQL condition on the columns of {@link #KEY}. Its argument is such a
   *     condition for the current page, which keeps a subquery small
   * @param values for the placeholders of the filter
   */
  public void read(
      UnaryOperator<String> filter, Map<String, Object> values, Consumer<StoredEvent> reader) {
    UnaryOperator<String> filtered =
        page -> page + " AND " + MAY_HAVE_OBJECTS + " AND " + filter.apply(page);
    for (Months months : monthRanges(filtered.apply("true"), values)) {
      Map<String, Object> parameters = new HashMap<>(values);
      parameters.putAll(Map.of("first_month", months.first(), "last_month", months.last()));
      String remaining = IN_MONTHS;
      Optional<Key> lastKey = lastKeyOfPage(filtered.apply(remaining), parameters);
      while (lastKey.isPresent()) {
        parameters.putAll(lastKey.get().parameters("last"));
        readPage(filtered.apply(remaining + " AND NOT " + isAfter("last", 0)), parameters, reader);
        parameters.putAll(lastKey.get().parameters("previous"));
        remaining = IN_MONTHS + " AND " + isAfter("previous", 0);
        lastKey = lastKeyOfPage(filtered.apply(remaining), parameters);
      }
    }
  }

  /**
   * Returns ranges of months that cover the matching events. Small months share a range of about
   * one page: each range costs three queries, and one sender can fill 1,560 months.
   */
  List<Months> monthRanges(String condition, Map<String, Object> values) {
    String sql =
        """
        SELECT min(month) AS first, max(month) AS last FROM (
            SELECT month, sum(events) OVER (ORDER BY month) AS total
            FROM (SELECT toYYYYMM(payload_time) AS month, count() AS events
                  FROM normalized_events WHERE %s GROUP BY month))
        GROUP BY intDiv(total - 1, {page_rows:UInt32}) ORDER BY first""";
    return clickHouse.list(
        Sql.of(sql.formatted(condition)).bindAll(values).bind("page_rows", maxPageRows),
        Months.class);
  }

  /** Returns the last key of the next page; empty if no row is left. */
  private Optional<Key> lastKeyOfPage(String condition, Map<String, Object> parameters) {
    String sql =
        """
        SELECT ${key} FROM (
            SELECT ${key}, sum(payload_size) OVER (ORDER BY ${key} ROWS UNBOUNDED PRECEDING) AS bytes
            FROM (SELECT ${key}, payload_size FROM normalized_events WHERE ${condition} ORDER BY ${key} LIMIT {page_rows:UInt32}))
        WHERE bytes <= {page_bytes:UInt64} ORDER BY (${key}) DESC LIMIT 1""";
    Sql lastKey =
        Sql.of(sql)
            .with("key", KEY)
            .with("condition", condition)
            .bindAll(parameters)
            .bind("page_rows", maxPageRows)
            .bind("page_bytes", MAX_PAGE_BYTES);
    return clickHouse.list(lastKey, Key.class).stream().findFirst();
  }

  /**
   * Returns the condition that a row follows a bound key. It compares column by column, because the
   * primary index does not serve a comparison of tuples.
   */
  private static String isAfter(String keyName, int firstColumn) {
    String column = KEY_COLUMNS.get(firstColumn);
    String type = column.equals("payload_time") ? "DateTime64(3, 'UTC')" : "String";
    String value = "{%s_%s:%s}".formatted(keyName, column, type);
    if (firstColumn == KEY_COLUMNS.size() - 1) {
      return column + " > " + value;
    }
    String ifEqual = "%s = %s AND %s".formatted(column, value, isAfter(keyName, firstColumn + 1));
    return "(%s > %s OR (%s))".formatted(column, value, ifEqual);
  }

  private void readPage(
      String condition, Map<String, Object> parameters, Consumer<StoredEvent> reader) {
    // With WHERE, FINAL would read the payloads of other events too.
    String select =
        "SELECT %s FROM normalized_events FINAL PREWHERE %s SETTINGS max_block_size = 1024, max_threads = 2";
    Sql sql = Sql.of(select.formatted(StoredEvent.COLUMNS, condition)).bindAll(parameters);
    clickHouse.binaryRows(sql, in -> reader.accept(StoredEvent.read(in)));
  }
}
