package dev.hookline.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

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

  private static final String EVENT =
      """
      INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, event_time, received_at, version, payload)
      SELECT 'acme', 'custom-shop', 'paid', '%s' AS id, toDateTime64(%s, 3, 'UTC'), id, id, 1, concat('{"at": "', id, '"}')""";

  @TempDir Path folder;
  private MigratedDatabase database;
  private OrdersTable shop;
  private TableUpdater updater;

  @BeforeEach
  void create() throws IOException {
    database = MigratedDatabase.empty(STACK.clickHouse());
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

    for (String view : List.of("v_events", "migrated_own.orders")) {
      for (String column : List.of("event_time", "received_at")) {
        assertRight(view, column, BOUNDS_IN_SECONDS);
        assertRight(view, column, OTHER_BOUNDS);
      }
      assertReadsOneRow(view, "received_at < toDateTime('2024-02-01')");
      assertReadsOneRow(view, "toDate(received_at) = '2024-01-15'");
    }
    assertReadsOneRow("migrated_own.orders", "event_time < toDateTime('2024-02-01')");
    assertRight("migrated_own.orders_current", "at", BOUNDS_IN_SECONDS);
    assertThat(shop.run("SELECT count() FROM migrated_own.orders_current")).containsExactly("3");
  }

  /** These are the forms that docs/read/views.md recommends. */
  @Test
  void theSortingKeyIsRightForOtherBounds() {
    store(/* hasTime= */ true);

    assertRight("v_events", "event_time", OTHER_BOUNDS);
    assertRight("migrated_own.orders", "event_time", OTHER_BOUNDS);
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

  @Test
  void migrateReplacesTheIndexesOfTheLastRelease() {
    shop.run(
        """
        ALTER TABLE typed_orders DROP INDEX IF EXISTS by_receipt, DROP INDEX IF EXISTS by_time,
            ADD INDEX IF NOT EXISTS by_received_at received_at TYPE minmax GRANULARITY 1,
            ADD INDEX IF NOT EXISTS by_event_time event_time TYPE minmax GRANULARITY 1""");
    store(/* hasTime= */ false);
    assertThat(shop.run("SELECT count() FROM migrated_own.orders_current")).containsExactly("3");

    assertThat(shop.apply()).isEmpty();

    for (String column : List.of("event_time", "received_at")) {
      assertRight("migrated_own.orders", column, BOUNDS_IN_SECONDS);
      assertReadsOneRow("migrated_own.orders", column + " < toDateTime('2024-02-01')");
    }
    String mutations =
        "SELECT mutation_id FROM system.mutations WHERE database = currentDatabase()";
    List<String> before = shop.run(mutations);
    shop.apply();
    assertThat(shop.run(mutations)).isEqualTo(before);
  }

  private void store(boolean hasTime) {
    database.run("SYSTEM STOP MERGES normalized_events");
    // Unlike STOP MERGES, this still lets migrate change the indexes.
    database.run(
        "ALTER TABLE typed_orders MODIFY SETTING max_bytes_to_merge_at_max_space_in_pool = 0");
    for (String time : TIMES) {
      database.run(EVENT.formatted(time, hasTime ? "id" : "0"));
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
    }
    for (String filter : filters) {
      assertThat(count("count() FROM %s WHERE %s".formatted(view, filter)))
          .as("%s WHERE %s", view, filter)
          .isEqualTo(count("countIf(%s) FROM %s".formatted(filter, view)));
    }
  }

  private void assertReadsOneRow(String view, String filter) {
    assertThat(
            count(
                "count() FROM %s WHERE %s SETTINGS max_rows_to_read = 1, use_skip_indexes_on_data_read = 0"
                    .formatted(view, filter)))
        .isOne();
  }

  private long count(String query) {
    return database.analyst().one(Sql.of("SELECT " + query), Long.class);
  }
}
