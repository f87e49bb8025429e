package dev.hookline.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.HooklineException;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class UserTablesTaskIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String SUM = "SELECT count(), sum(cents) FROM migrated_own.orders";

  @TempDir Path folder;
  private OrdersTable shop;

  @BeforeEach
  void create() throws IOException {
    shop = OrdersTable.create(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
  }

  @Test
  void eachEventHasOneRowAfterAReplayAFailureAndARestart() {
    try (UserTablesTask task = new UserTablesTask(shop.writer())) {
      shop.store("e1", "{\"cents\": 1}");
      runUntilSum(task, "1 1");
      shop.store("e1", "{\"cents\": 1}");
      shop.store("e2", "{\"cents\": 2}");
      shop.run("OPTIMIZE TABLE normalized_events FINAL");
      runUntilSum(task, "2 3");

      shop.run("ALTER TABLE typed_orders ADD CONSTRAINT broken CHECK NOT readable");
      shop.store("e3", "{\"cents\": 3}");
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> {
                task.runOnce();
                assertThat(task.warning()).contains("migrated_own.orders", "broken");
                assertThat(task.progress().get(0).failure())
                    .contains("cannot be filled")
                    .doesNotContain("broken");
              });
      shop.run("ALTER TABLE typed_orders DROP CONSTRAINT broken");
      runUntilSum(task, "3 6");
    }

    shop.store("e4", "{\"cents\": 4}");
    try (UserTablesTask restarted = new UserTablesTask(shop.writer())) {
      runUntilSum(restarted, "4 10");
    }
  }

  @Test
  void aSlowTableHoldsUpNoOtherTableAndIsNotStartedTwice() throws IOException {
    Files.writeString(folder.resolve("blocked.yaml"), OrdersTable.FILE);
    shop.apply(OrdersTable.FILE);
    shop.run(
        """
        CREATE MATERIALIZED VIEW slow ENGINE = Null AS SELECT org FROM typed_blocked
        WHERE length(org) IN (SELECT sleep(1) + 1 FROM system.numbers SETTINGS max_block_size = 1)""");
    String inserts = "query_kind = 'Insert' AND position(query, 'typed_blocked') > 0";
    try (UserTablesTask task = new UserTablesTask(shop.writer())) {
      shop.store("e1", "{\"cents\": 1}");
      runUntilSum(task, "1 1");
      shop.store("e2", "{\"cents\": 2}");
      runUntilSum(task, "2 3");

      await()
          .atMost(TIMEOUT)
          .until(() -> shop.run("SELECT 1 FROM system.processes WHERE " + inserts).size() == 1);
    } finally {
      shop.run("KILL QUERY WHERE " + inserts + " SYNC");
      shop.run("DROP TABLE slow, typed_blocked SYNC");
    }
  }

  @Test
  void aNewEventWithoutATimeDoesNotReadTheOlderEvents() throws IOException {
    String events =
        """
        INSERT INTO normalized_events (source, event_id, received_at, payload)
        SELECT 'custom-shop', toString(number), toDateTime('2024-01-01') + number, '{"cents": 2}' FROM numbers(%d, %d)""";
    shop.run(events.formatted(0, 120_000));
    try (ClickHouseProxy proxy = new ClickHouseProxy(STACK.clickHouse().httpUrl());
        UserTablesTask task =
            new UserTablesTask(MigratedDatabase.writerAt(proxy.address(), STACK.clickHouse()))) {
      runUntilSum(task, "120000 240000");
      // The run that adds this event starts after the comparison has ended.
      shop.run(events.formatted(120_000, 1));
      runUntilSum(task, "120001 240002");
      assertThat(proxy.rowsRead()).isGreaterThan(120_000);

      shop.run(events.formatted(120_001, 1));
      runUntilSum(task, "120002 240004");
      assertThat(proxy.rowsRead()).isBetween(1L, 50_000L);
    }
  }

  /** Runs rounds until the table has this number of rows and this sum, and the task is healthy. */
  private void runUntilSum(UserTablesTask task, String rowsAndSum) {
    await()
        .atMost(TIMEOUT)
        .ignoreException(HooklineException.class)
        .untilAsserted(
            () -> {
              task.runOnce();
              assertThat(shop.run(SUM)).containsExactly(rowsAndSum);
              assertThat(task.warning()).isEmpty();
              assertThat(task.progress()).anyMatch(table -> table.watermark().oldest() > 0);
            });
  }
}
