package dev.hookline.tables.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.LateEvents;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The current state of an object that is deleted and restored. */
class RestoredObjectIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String FILE =
      """
      source: custom-shop
      key: [id]
      deletedBy: [order.deleted]
      columns:
        id: {path: id, type: UInt64}
        status: {path: status, type: String}
        modified: {path: modified, type: DateTime}
      """;

  /** All events are in one request, which arrives long after they happened. */
  private static final String INSERT =
      """
      INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, event_time, received_at, batch_position, version, payload, ingest_block)
      SELECT 'acme', 'custom-shop', {type:String}, toString({position:UInt16}), toDateTime({time:UInt32}) AS time,
          if(time = 0, received, time), toDateTime('2024-03-03') AS received, {position:UInt16}, 1, {payload:String}, generateUUIDv7()""";

  private OrdersTable shop;
  private TableUpdater updater;
  private int events;

  @BeforeEach
  void create(@TempDir Path folder) {
    shop = new OrdersTable(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
    updater = shop.newUpdater();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "types: [order.created, order.restored, order.updated]",
        "version: modified",
        "partial: true"
      })
  @Thorough(except = 1)
  void onlyALaterRestoreUndoesADeletionWithoutATime(String rule) throws IOException {
    follow(FILE + rule);
    store("order.created", 1, "new", 0);
    store("order.created", 2, "new", 0);
    store("order.deleted", 1, null, -1);
    store("order.deleted", 2, null, -1);
    store("order.updated", 1, "delayed", 5);
    store("order.updated", 2, "overtook", 30);
    assertState();

    store("order.restored", 2, "restored", 20);
    assertState("2 overtook");

    store("order.restored", 1, "restored", 20);
    store("order.deleted", 2, null, -1);
    assertState("1 restored");

    store("order.updated", 1, "completed", 25);
    store("order.restored", 2, "again", 40);
    assertState("1 completed", "2 again");
    assertThat(shop.auditAggregates("event_id = '3'", "false")).isEmpty();

    new AggregateStore(shop.writer(), AggregateCatalog.list(shop.writer()).get(0)).rebuild();
    assertThat(shop.current("id, status")).containsExactly("1 completed", "2 again");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "version: modified"})
  void theTimesDecideIfTheDeletionHasOne(String rule) throws IOException {
    follow(FILE + "restoredBy: [order.back]\n" + rule);
    store("order.deleted", 1, null, 10);
    store("order.back", 1, "older", 9);
    store("order.deleted", 2, null, 10);
    store("order.back", 2, "same_second", 10);
    store("order.back", 3, "overtook", 11);
    store("order.deleted", 3, null, 10);
    store("order.back", 4, "same_second", 10);
    store("order.deleted", 4, null, 10);
    assertState("2 same_second", "3 overtook");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "version: modified"})
  @Thorough(except = 1)
  void aDeletedObjectWithALaterEventIsCountedUntilItIsRestored(String rule) throws IOException {
    store("order.deleted", 1, null, -1);
    store("order.back", 1, "back", 5);
    store("order.created", 2, "new", 0);
    store("order.deleted", 2, null, -1);
    store("order.deleted", 3, null, 10);
    store("order.updated", 3, "older", 5);
    follow(FILE + rule);
    assertThat(lateEvents()).isEqualTo(new LateEvents(1, List.of("order.back"), 0));

    store("order.updated", 2, "delayed", 5);
    assertThat(lateEvents().objects()).isEqualTo(2);

    store("order.restored", 2, "restored", 6);
    store("order.updated", 2, "later", 7);
    assertThat(lateEvents().objects()).isEqualTo(1);

    follow(FILE + rule + "\nrestoredBy: [order.back, order.restored]");
    assertThat(lateEvents()).isEqualTo(LateEvents.NONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "version: modified", "partial: true"})
  @Thorough(except = 2)
  void aDeletionThatComesLastButIsDatedEarlierIsReported(String rule) throws IOException {
    follow(FILE + rule);
    store("order.created", 1, "new", 0);
    store("order.updated", 1, "paid", 10);
    store("order.deleted", 1, "new", 0);
    store("order.created", 2, "first", 0);
    store("order.created", 2, "second", 20);
    store("order.deleted", 2, "first", 10);
    store("order.updated", 3, "paid", 10);
    store("order.deleted", 3, "paid", 10);
    store("order.restored", 4, "back", 10);
    store("order.deleted", 4, null, 5);
    store("order.created", 5, "new", 10);
    store("order.deleted", 5, null, 5);
    assertState("1 paid", "2 second", "4 back", "5 new");
    assertThat(lateEvents()).isEqualTo(new LateEvents(0, List.of(), 2));

    store("order.deleted", 1, null, 30);
    assertState("2 second", "4 back", "5 new");
    assertThat(lateEvents().losingDeletions()).isOne();

    follow(FILE + rule + "\nrestoredBy: [order.restored, order.created]");
    assertThat(lateEvents()).isEqualTo(LateEvents.NONE);
  }

  @Test
  void aLaterDeletionWithALowerVersionIsReportedInAnyOrderOfArrival() throws IOException {
    follow(FILE + "version: status");
    store("order.updated", 1, "b", 10);
    store("order.deleted", 1, "a", 20);
    store("order.deleted", 2, "a", 20);
    store("order.updated", 2, "b", 10);
    store("order.updated", 3, "b", 10);
    store("order.deleted", 3, "c", 5);

    assertState("1 b", "2 b");
    assertThat(lateEvents().losingDeletions()).isEqualTo(2);
  }

  private LateEvents lateEvents() {
    return shop.missing(updater).lateEvents();
  }

  @Test
  void theAuditFindsARestoreThatTheStateLacks() throws IOException {
    store("order.deleted", 1, null, -1);
    follow(FILE);
    store("order.restored", 1, "restored", 20);
    shop.fill();

    assertThat(shop.auditAggregates("event_id = '2'", "false")).hasSize(1);
    assertThat(shop.auditAggregates()).hasSize(1);
  }

  @Test
  void aRestoreNeedsADeletionOfAnotherType() throws IOException {
    assertThat(shop.apply(FILE + "restoredBy: [order.deleted]")).contains("error", "restoredBy");
    assertThat(shop.apply(FILE.replace("deletedBy", "restoredBy"))).contains("error", "deletedBy");
  }

  /** Without a status, the payload has only the id. A negative second stands for no time. */
  private void store(String type, int id, @Nullable String status, int second) {
    long time = second < 0 ? 0 : 1_709_337_600L + second;
    String payload =
        status == null
            ? "{\"id\": %d}".formatted(id)
            : "{\"id\": %d, \"status\": \"%s\", \"modified\": %d}".formatted(id, status, time);
    shop.writer()
        .execute(
            Sql.of(INSERT)
                .bindAll(
                    Map.of("type", type, "position", ++events, "time", time, "payload", payload)));
  }

  private void follow(String file) throws IOException {
    assertThat(shop.apply(file)).doesNotContain("error");
    shop.catchUp(updater);
  }

  private void assertState(String... rows) {
    shop.catchUp(updater);
    assertThat(shop.current("id, status")).containsExactly(rows);
    assertThat(shop.auditAggregates()).isEmpty();
    assertThat(shop.auditAggregates("event_id = '" + events + "'", "false")).isEmpty();
  }
}
