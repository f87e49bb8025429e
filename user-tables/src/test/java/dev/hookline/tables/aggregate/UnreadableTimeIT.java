package dev.hookline.tables.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.LateEvents;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.UserTables;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The current state and the status of a table with events whose time could not be read. */
class UnreadableTimeIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String FILE =
      """
      source: custom-shop
      key: [id]
      deletedBy: [order.deleted]
      columns:
        id: {path: id, type: UInt64}
        origin: {path: origin, type: String}
        modified: {path: modified, type: DateTime}
      """;

  private static final String INSERT =
      """
      INSERT INTO normalized_events (org, source, event_type, event_id, event_time_source, payload_time, event_time, received_at, version, payload, ingest_block)
      SELECT 'acme', 'custom-shop', {type:String}, toString({number:UInt16}), {origin:String} AS origin,
          toDateTime(if(origin = 'payload', 1709337600, 0)) AS time, if(time = 0, received, time),
          toDateTime('2024-03-03') + {number:UInt16} AS received, 1, {payload:String}, generateUUIDv7()""";

  private OrdersTable shop;
  private int events;

  @ParameterizedTest
  @ValueSource(strings = {"", "version: modified", "partial: true"})
  @Thorough(except = 1)
  void anUnreadableTimeLosesAndIsReportedUntilItIsAccepted(String rule, @TempDir Path folder)
      throws IOException {
    shop = new OrdersTable(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
    TableUpdater updater = shop.newUpdater();
    assertThat(shop.apply(FILE + rule)).doesNotContain("error");
    store("order.updated", 1, "payload");
    store("order.updated", 1, "received");
    assertThat(shop.missing(updater).hasUnreadableTimes()).isFalse();

    store("order.updated", 2, "payload");
    store("order.updated", 2, "unreadable");
    store("order.updated", 3, "unreadable");
    store("order.deleted", 4, "unreadable");
    store("order.updated", 4, "payload");
    store("order.deleted", 5, "payload");
    store("order.restored", 5, "unreadable");
    store("order.restored", 6, "payload");
    store("order.deleted", 6, "unreadable");
    assertThat(shop.missing(updater).hasUnreadableTimes()).isTrue();
    String[] state = {"1 received", "2 payload", "3 unreadable", "4 payload", "6 payload"};
    assertThat(shop.current("id, origin")).containsExactly(state);
    assertThat(shop.missing(updater).lateEvents()).isEqualTo(LateEvents.NONE);

    shop.run(
        "ALTER TABLE typed_orders UPDATE unfit = trim(replaceRegexpOne(unfit, '(^| )event_time$', '')) WHERE event_time_source = 'unreadable' SETTINGS mutations_sync = 2");
    assertThat(shop.missing(updater).hasUnreadableTimes()).isFalse();
    assertThat(shop.current("id, origin")).containsExactly(state);
    assertThat(shop.auditAggregates()).isEmpty();

    assertThat(shop.apply(FILE + "  again: {path: id, type: String}\n" + rule))
        .doesNotContain("error");
    assertThat(shop.missing(updater).hasUnreadableTimes()).isFalse();
    store("order.updated", 7, "unreadable");
    assertThat(shop.missing(updater).hasUnreadableTimes()).isTrue();
    assertThat(shop.apply(FILE + "  more: {path: id, type: Int64}\n" + rule))
        .doesNotContain("error");
    assertThat(shop.missing(updater).hasUnreadableTimes()).isTrue();
  }

  @Test
  void aRebuildFollowsEventsThatAreMarkedAfterAnUpgrade(@TempDir Path folder) throws IOException {
    shop = new OrdersTable(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
    store("order.updated", 1, "payload");
    store("order.updated", 1, "received");
    shop.apply(FILE);
    shop.run(
        """
        ALTER TABLE normalized_events UPDATE event_time_source = 'unreadable'
        WHERE source = 'custom-shop' AND event_time_source = 'received' AND JSONExtractRaw(payload, 'origin') NOT IN ('', 'null', '""')
        SETTINGS mutations_sync = 2""");

    UserTables tables = new UserTables(shop.writer());
    assertThat(tables.correctValues()).isOne();
    tables.recompute(_ -> {});

    assertThat(shop.missing(shop.newUpdater()).hasUnreadableTimes()).isTrue();
    assertThat(shop.current("id, origin")).containsExactly("1 payload");
  }

  private void store(String type, int id, String origin) {
    String payload = "{\"id\": %d, \"origin\": \"%s\"}".formatted(id, origin);
    shop.writer()
        .execute(
            Sql.of(INSERT)
                .bindAll(
                    Map.of(
                        "type", type, "number", ++events, "origin", origin, "payload", payload)));
  }
}
