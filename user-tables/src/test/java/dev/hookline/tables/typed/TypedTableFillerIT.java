package dev.hookline.tables.typed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.UserTables;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backlog is inserted in bounded statements, and delays no other organisation. */
class TypedTableFillerIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  /** One insert, with one time of receipt. */
  private static final String BACKLOG =
      """
      INSERT INTO normalized_events (org, source, event_id, payload_time, payload, payload_size)
      SELECT 'depot', 'custom-shop', toString(number), %s, '{"cents": 1, "a": "' || repeat('x', %d) || '"}' AS json, length(json)
      FROM numbers(60)""";

  @TempDir Path folder;
  private OrdersTable shop;

  @BeforeEach
  void create() throws IOException {
    shop = OrdersTable.create(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
  }

  @ParameterizedTest
  @CsvSource({
    "true, toDate('2024-03-01'), 1000000",
    "false, toDate('2024-03-01'), 1000000",
    "true, toDate('2020-01-01') + toIntervalMonth(number), 1",
    "false, toDate('2020-01-01') + toIntervalMonth(number), 1"
  })
  @Thorough(except = {1, 4})
  void largePayloadsAndManyMonthsDelayOnlyTheirOrganisation(boolean isNew, String time, int size) {
    TypedTableFiller running = shop.newFiller();
    shop.run(BACKLOG.formatted(time, size));
    TypedTableFiller filler = isNew ? running : shop.newFiller();

    takeTurns(filler, 2);
    shop.store("other", "{\"cents\": 7}");
    long stored = new UserTables(shop.writer()).now();
    shop.run(BACKLOG.formatted(time, 1).replace("toString(number)", "'later' || toString(number)"));
    takeTurns(filler, 2);

    assertThat(sum("acme")).containsExactly("7");
    assertThat(Integer.parseInt(sum("depot").get(0))).isBetween(1, 119);
    assertThat(filler.watermark().of("acme")).isGreaterThan(stored);
    assertThat(filler.watermark().of("depot")).isLessThan(stored);

    shop.fill(filler);
    shop.fill(filler);
    assertThat(sum("depot")).containsExactly("120");
    assertThat(filler.watermark().oldest()).isGreaterThan(stored);
    assertThat(
            shop.run(
                "SELECT max(n) <= 13 FROM (SELECT count() AS n FROM typed_orders WHERE NOT startsWith(event_id, 'later') GROUP BY _partition_id, _block_number)"))
        .as("at most 13 MB in one insert")
        .containsExactly("1");
  }

  @Test
  void newEventsGetTheLongerTimeAndABackfillDoesNot() {
    TypedTableFiller running = shop.newFiller();
    shop.run(BACKLOG.formatted("toDate('2020-01-01') + toIntervalMonth(number % 3)", 1));
    FeedPosition now = FeedPosition.read(shop.writer());

    shop.newFiller().fill(now, Duration.ZERO, Duration.ofMinutes(5));
    assertThat(shop.read("cents")).isEmpty();

    running.fill(now, Duration.ZERO, Duration.ofMinutes(5));
    assertThat(sum("depot")).containsExactly("60");
  }

  @Test
  void aFillerThatResumesAfterThePayloadHasExpiredNeitherDoublesNorClearsARow() {
    shop.store("e1", "{\"cents\": 7}");
    TypedTableFiller paused = shop.newFiller();
    takeTurns(paused, 1);
    assertThat(shop.read("cents")).as("it has only planned its insert").isEmpty();

    shop.fill(shop.newFiller());
    shop.expirePayloads();
    shop.fill(paused);

    assertThat(shop.read("cents")).containsExactly("7");
  }

  @Test
  void eachOfManyBatchesReadsOnlyItsPartOfTheMonth() throws IOException {
    shop.run(
        """
        INSERT INTO normalized_events (org, source, event_id, payload_time, payload, payload_size)
        SELECT 'acme', 'custom-shop', toString(number), toDateTime('2024-03-01') + number, '{"cents": 1}', 2000
        FROM numbers(100000)""");
    try (ClickHouseProxy proxy = new ClickHouseProxy(STACK.clickHouse().httpUrl())) {
      new OrdersTable(MigratedDatabase.writerAt(proxy.address(), STACK.clickHouse()), folder)
          .fill();

      assertThat(proxy.rowsRead()).isLessThan(1_200_000);
    }
    assertThat(sum("acme")).containsExactly("100000");
  }

  @Test
  void aStateThatWaitsForABackfillGetsOnlyTheNewEvents() throws IOException {
    shop.apply(OrdersTable.FILE + "key: [cents]");
    TableUpdater backfilling = new TableUpdater(shop.writer(), neverEnds -> {}, Runnable::run);
    backfilling.poll();
    long now = Duration.between(Instant.parse("2024-03-02T00:00:00Z"), Instant.now()).toSeconds();
    shop.store("custom-shop", "paid", "old", 0, 0, "{\"cents\": 1}");
    shop.store("custom-shop", "paid", "new", 0, (int) now, "{\"cents\": 2}");
    shop.fill();
    String state = "SELECT cents FROM migrated_own.orders_current ORDER BY cents";

    backfilling.poll();
    assertThat(shop.run(state)).containsExactly("2");

    shop.catchUp(shop.newUpdater());
    assertThat(shop.run(state)).containsExactly("1", "2");
  }

  private void takeTurns(TypedTableFiller filler, int turns) {
    for (int turn = 0; turn < turns; turn++) {
      filler.fill(FeedPosition.read(shop.writer()), Duration.ZERO);
    }
  }

  private List<String> sum(String org) {
    return shop.run("SELECT sum(cents) FROM migrated_own.orders WHERE org = '" + org + "'");
  }
}
