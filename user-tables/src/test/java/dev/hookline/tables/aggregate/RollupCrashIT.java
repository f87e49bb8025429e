package dev.hookline.tables.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.typed.OrdersTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollupCrashIT {
  private static final String INSERT =
      """
      INSERT INTO normalized_events (org, source, event_id, payload)
      SETTINGS insert_deduplication_token = 'block', async_insert = 0 VALUES ('acme', 'custom-shop', 'e1', '{"cents": 7}')""";

  /** The view is slow, so the kill comes after the event is stored and before its sum is. */
  private static final String PLAIN_SUM =
      """
      CREATE MATERIALIZED VIEW sums ENGINE = SummingMergeTree ORDER BY org AS
      SELECT org, count() AS events FROM normalized_events
      WHERE length(org) NOT IN (SELECT sleepEachRow(1) FROM numbers(600) SETTINGS max_block_size = 1) GROUP BY org""";

  @Test
  void aRollupIsRightThoughClickHouseDiesBetweenAnInsertAndItsViews(
      @TempDir Path data, @TempDir Path folder) throws IOException {
    try (EmbeddedClickHouse server = EmbeddedClickHouse.startForTests(data)) {
      Files.writeString(
          folder.resolve("revenue.yaml"),
          "{from: orders, window: 1d, columns: {cents: sum(cents)}}");
      OrdersTable shop = OrdersTable.create(MigratedDatabase.empty(server).writer(), folder);
      TableUpdater updater = shop.newUpdater();
      shop.catchUp(updater);
      shop.run(PLAIN_SUM);
      CompletableFuture<?> insert = CompletableFuture.runAsync(() -> shop.run(INSERT));
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> !shop.run("SELECT org FROM normalized_events").isEmpty());
      server.kill();
      assertThat(insert).failsWithin(Duration.ofMinutes(2));
      server.restart();

      shop.catchUp(updater);
      assertThat(shop.run("SELECT sum(events) FROM sums")).containsExactly("0");
      assertThat(shop.run("SELECT sum(cents) FROM migrated_own.revenue")).containsExactly("7");

      // Now the server dies between a poll and its updates.
      List<Runnable> updates = new ArrayList<>();
      TableUpdater interrupted = new TableUpdater(shop.writer(), updates::add, updates::add);
      interrupted.poll();
      server.kill();
      updates.forEach(Runnable::run);
      assertThat(interrupted.errors()).hasSize(2);
      assertThat(interrupted.progress())
          .as("an outage makes the tables lag, but does not break them")
          .hasSize(2)
          .allMatch(table -> table.failure().isEmpty() && table.watermark().oldest() == 0);
    }
  }
}
