package dev.hookline.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.tables.typed.TypedViewInstaller;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No index may change the result of a filter on a time. ClickHouse narrows a strict bound of the
 * type DateTime by a whole second, so each row here has a part of its own, and lies next to such a
 * bound.
 */
class TimeFilterIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final List<String> TIMES =
      List.of("2024-01-15 12:00:00", "2024-03-31 23:59:59.400", "2024-04-01 00:00:00.400");
  private static final String EDGE = "toDateTime('2024-04-01 00:00:00', 'UTC')";
  private static final List<String> BOUNDS_IN_SECONDS = List.of(EDGE, "toUInt32(" + EDGE + ")");
  private static final List<String> OTHER_BOUNDS =
      List.of("'2024-04-01 00:00:00'", "toDate('2024-04-01')", "toDateTime64(" + EDGE + ", 3)");

  /** The functions that docs/read/views.md lists. */
  private static final List<String> PERIODS =
      Stream.concat(
              Stream.of(
                      "toDate toStartOfHour toStartOfDay toStartOfWeek toMonday toStartOfMonth toStartOfQuarter toStartOfYear toYear toYYYYMM toYYYYMMDD"
                          .split(" "))
                  .map(name -> name + "(%s)"),
              Stream.of("day", "week", "month").map(unit -> "dateTrunc('" + unit + "', %s)"))
          .toList();

  private static final String ORDERS = "migrated_own.orders";

  private static final String EVENT =
      """
      INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, event_time, received_at, version, payload)
      SELECT 'acme', 'custom-shop', 'paid', '%s' AS id, toDateTime64(%s, 3, 'UTC'), id, id, 1, concat('{"at": "', id, '"}')""";

  @TempDir Path folder;
  private MigratedDatabase database;
  private OrdersTable shop;
  private TableUpdater updater;
  private ClickHouseClient reader;

  @BeforeEach
  void create() throws IOException {
    database = MigratedDatabase.empty(STACK.clickHouse());
    reader = database.analyst();
    shop = OrdersTable.create(database.writer(), folder);
    shop.apply(OrdersTable.FILE + "  at: {path: at, type: DateTime64(3)}\nkey: [at]");
    updater = shop.newUpdater();
  }

  @AfterEach
  void startMerges() {
    database.run("SYSTEM START MERGES normalized_events");
  }

  @Test
  void theIndexesSkipOnlyTheOtherParts() {
    store(/* hasTime= */ false);

    for (String view : List.of("v_events", ORDERS)) {
      for (String column : List.of("event_time", "received_at")) {
        assertRight(view, column, BOUNDS_IN_SECONDS);
        assertRight(view, column, OTHER_BOUNDS);
      }
      assertReads(1, view, "received_at < toDateTime('2024-02-01')");
      assertReads(1, view, "toDate(received_at) = '2024-01-15'");
    }
    assertReads(1, ORDERS, "event_time < toDateTime('2024-02-01')");
    assertRight("migrated_own.orders_current", "at", BOUNDS_IN_SECONDS);
    assertThat(shop.run("SELECT count() FROM migrated_own.orders_current")).containsExactly("3");
  }

  @Test
  void theSortingKeyAndThePartitionsHideNoEvent() {
    store(/* hasTime= */ true);

    for (String view : List.of("v_events", ORDERS)) {
      assertRight(view, "event_time", BOUNDS_IN_SECONDS);
      assertRight(view, "event_time", OTHER_BOUNDS);
    }
    assertRight("v_events", "payload_time", BOUNDS_IN_SECONDS);
    assertRight("internal_events_unmerged", "payload_time", BOUNDS_IN_SECONDS);
    assertRight("v_events_by_hour", "hour", BOUNDS_IN_SECONDS);
    reader = database.writer();
    assertRight("v_events_with_payloads", "event_time", BOUNDS_IN_SECONDS);
    assertRight("v_events_with_payloads", "payload_time", BOUNDS_IN_SECONDS);
  }

  @Test
  void theUsualFiltersOnATimeSkipTheOtherRows() {
    store(/* hasTime= */ true);
    // The keys of this granule enclose all others, so the exact mode of FINAL would read them all.
    database.run(
        EVENT
            .formatted("2023-12-01 00:00:00", "id")
            .replace("'acme'", "arrayJoin(['aaa', 'zzz'])"));
    shop.catchUp(updater);

    for (String view : List.of("v_events", ORDERS)) {
      assertReads(2, view, "event_time < toDateTime('2024-01-01')");
      for (String function : PERIODS) {
        String filter =
            function + " = " + function.formatted("toDateTime64('2023-12-01', 3, 'UTC')");
        assertReads(2, view, filter.formatted("event_time"));
      }
    }
    assertReads(2, "v_events", "payload_time < toDateTime('2024-01-01')");
    reader = database.writer();
    assertReads(2, "v_events_with_payloads", "toDate(event_time) = '2023-12-01'");
  }

  @Test
  void noSkipIndexShowsACopyThatFinalDrops() throws IOException {
    shop.apply(OrdersTable.FILE + "key: [cents]");
    stopMerges();
    String copy =
        """
        INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, event_time, received_at, version,
            delivery_id, kafka_offset, ingest_block, payload_expired, payload)
        WITH %d AS n, %d AS second
        SELECT 'acme', 'custom-shop', 'paid', 'a', toDateTime64(second, 3) AS time, if(second = 0, n, time), n, 9 - n,
            toString(n), n, reinterpretAsUUID(n), n - 1, concat('{"cents": ', n, '}')""";
    for (int second : List.of(0, 1_700_000_000)) {
      for (int n : List.of(2, 1)) {
        database.run(copy.formatted(n, second));
        shop.catchUp(updater);
      }
    }

    assertThat(shop.run("SELECT count() FROM typed_orders")).containsExactly("4");
    for (String filter : List.of("cents = 2", "received_at = 2", "event_time = 2")) {
      assertThat(count("count() FROM %s WHERE %s".formatted(ORDERS, filter))).as(filter).isZero();
    }
    reader = database.writer();
    for (String view : List.of("v_events", "v_events_with_payloads")) {
      for (String filter :
          List.of(
              "received_at = 2",
              "event_time = 2",
              "delivery_id = '2'",
              "kafka_offset = 2",
              "ingest_block = '00000000-0000-0002-0000-000000000000'",
              "payload_expired = 1")) {
        assertThat(count("count() FROM normalized_events WHERE " + filter)).as(filter).isPositive();
        assertThat(count("count() FROM %s WHERE %s".formatted(view, filter))).as(filter).isZero();
      }
    }
    assertThat(
            shop.run(
                """
                SELECT index.name FROM system.data_skipping_indices AS index, system.tables AS view
                WHERE index.database = currentDatabase() AND index.table = 'normalized_events'
                    AND view.database = currentDatabase() AND view.name LIKE 'v\\_events%' AND view.name != 'v_events_by_hour'
                    AND position(view.as_select, index.name) = 0"""))
        .as("an index that a view does not ignore must have the same value for all copies")
        .containsOnly("by_event_id", "by_hour", "by_period", "by_row_id");
  }

  /** BI tools set readonly = 1. */
  @ParameterizedTest
  @CsvSource({"readonly, 1", "enable_analyzer, 0"})
  void theSettingsOfTheReaderChangeNoResult(String setting, String value) {
    store(/* hasTime= */ true);
    database.run(EVENT.formatted("2024-03-01 00:00:00", "0"));
    shop.catchUp(updater);
    String query = "count() FROM %s WHERE event_time < " + EDGE;

    reader = database.writer().withSettings(Map.of(setting, value));
    for (String view : List.of("v_events", "v_events_with_payloads", ORDERS)) {
      assertThat(count(query.formatted(view))).as(view).isEqualTo(3);
    }
  }

  /**
   * A user of one's own skips parts by their statistics, but not with FINAL or through a definer.
   */
  @Test
  void theStatisticsOfADerivedTableHideNoRow() throws IOException {
    database.run(EVENT.formatted(TIMES.get(1), "id"));
    database.run("OPTIMIZE TABLE normalized_events FINAL");
    Files.writeString(
        folder.resolve("times.sql"), "-- every: 1d\nSELECT event_time, received_at FROM v_events");
    assertThat(shop.apply()).contains("created migrated_own.times");
    shop.run("OPTIMIZE TABLE migrated_own.times FINAL");

    reader =
        database
            .as(Password.MIGRATION)
            .withSettings(Map.of("use_statistics_for_part_pruning", "1"));
    assertRight("migrated_own.times", "event_time", BOUNDS_IN_SECONDS);
    assertRight("v_events_with_payloads", "received_at", BOUNDS_IN_SECONDS);
  }

  @Test
  void theConditionOfARollupMayHaveAStrictBound() throws IOException {
    store(/* hasTime= */ true);
    Files.writeString(
        folder.resolve("march.yaml"),
        "from: orders\nwindow: 1d\ncolumns: {events: count()}\nwhere: event_time < " + EDGE);
    shop.apply();

    assertThat(shop.run("SELECT sum(events) FROM migrated_own.march")).containsExactly("2");
  }

  @Test
  void neitherTheStatisticsOfAMergedPartNorTheKeyOfTheAuditsHideARow() {
    database.run(EVENT.formatted(TIMES.get(1), "id"));
    database.run("OPTIMIZE TABLE normalized_events FINAL");
    database.run(
        "INSERT INTO audits (audited_at) SELECT toDateTime64(%s, 3) - 0.6"
            .formatted("toStartOfHour(now())"));

    assertRight("internal_events_unmerged", "received_at", BOUNDS_IN_SECONDS);
    assertRight("v_audits", "audited_at", List.of("toStartOfHour(now())"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "by_received_at received_at TYPE minmax, ADD INDEX by_event_time event_time TYPE minmax",
        "by_time (toUnixTimestamp64Milli(event_time), toDate(event_time)) TYPE minmax"
      })
  void migrateReplacesTheIndexesAndTheViewOfAnEarlierRelease(String indexes) {
    shop.run(
        "ALTER TABLE typed_orders DROP INDEX by_receipt, DROP INDEX IF EXISTS by_period, ADD INDEX "
            + indexes);
    String comment =
        database.value(
            "SELECT comment FROM system.tables WHERE database = 'migrated_own' AND name = 'orders'");
    shop.run(
        TypedViewInstaller.CREATE_VIEW.formatted(
            ORDERS,
            "SELECT payload_time AS event_time, received_at FROM migrated.typed_orders FINAL",
            Literals.of(comment)));
    store(/* hasTime= */ true);

    assertThat(shop.apply()).isEmpty();

    assertRight(ORDERS, "event_time", BOUNDS_IN_SECONDS);
    assertRight(ORDERS, "received_at", BOUNDS_IN_SECONDS);
    String mutations =
        "SELECT mutation_id FROM system.mutations WHERE database = currentDatabase() AND ";
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> shop.run(mutations + "NOT is_done").isEmpty());
    assertReads(1, ORDERS, "toStartOfMonth(event_time) = '2024-01-01'");
    List<String> before = shop.run(mutations + "true");
    shop.apply();
    assertThat(shop.run(mutations + "true")).isEqualTo(before);
  }

  @Test
  void theViewsAreRightBeforeTheirIndexIsMaterialized() {
    ClickHouseClient lazy =
        database.writer().withSettings(Map.of("materialize_skip_indexes_on_insert", "0"));
    shop = new OrdersTable(lazy, folder);
    store(/* hasTime= */ true);
    shop.run("ALTER TABLE typed_orders CLEAR INDEX by_period SETTINGS mutations_sync = 2");

    for (String view : List.of("v_events", ORDERS)) {
      assertThatThrownBy(() -> assertReads(1, view, "event_time < '2024-02-01'"))
          .hasMessageContaining("TOO_MANY_ROWS");
      assertRight(view, "event_time", BOUNDS_IN_SECONDS);
    }
  }

  private void stopMerges() {
    database.run("SYSTEM STOP MERGES normalized_events");
    // Unlike STOP MERGES, this still lets migrate change the indexes.
    database.run(
        "ALTER TABLE typed_orders MODIFY SETTING max_bytes_to_merge_at_max_space_in_pool = 0");
  }

  private void store(boolean hasTime) {
    stopMerges();
    for (String time : TIMES) {
      shop.run(EVENT.formatted(time, hasTime ? "id" : "0"));
      shop.catchUp(updater);
    }
  }

  /** Compares each filter with {@code countIf}, which uses no index. */
  private void assertRight(String view, String column, List<String> bounds) {
    List<String> filters = new ArrayList<>();
    for (String bound : bounds) {
      for (String operator : List.of("<", ">", "<=", ">=")) {
        filters.add(column + operator + bound);
      }
      filters.add("NOT (%s >= %s)".formatted(column, bound));
      filters.add("%s NOT BETWEEN %s AND %<s".formatted(column, bound));
    }
    for (String filter : filters) {
      assertThat(count("count() FROM %s WHERE %s".formatted(view, filter)))
          .as("%s WHERE %s", view, filter)
          .isEqualTo(count("countIf(%s) FROM %s".formatted(filter, view)));
    }
  }

  private void assertReads(int rows, String view, String filter) {
    assertThat(
            count(
                "count() FROM %s WHERE %s SETTINGS max_rows_to_read = %d, use_skip_indexes_on_data_read = 0"
                    .formatted(view, filter, rows)))
        .as(filter)
        .isEqualTo(rows);
  }

  private long count(String query) {
    return reader.one(Sql.of("SELECT " + query), Long.class);
  }
}
