package dev.hookline.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The updater gets its positions as in the worker, where they stand still while no event arrives.
 */
class IdleTablesIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @TempDir Path folder;

  private final List<String> queries = new CopyOnWriteArrayList<>();
  private ClickHouseProxy proxy;
  private OrdersTable shop;
  private TableUpdater updater;
  private FeedPosition position;

  @BeforeEach
  void create() throws IOException {
    shop = new OrdersTable(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
    proxy = new ClickHouseProxy(STACK.clickHouse().httpUrl());
    proxy.beforeRequest(queries::add);
    updater =
        new TableUpdater(
            MigratedDatabase.writerAt(proxy.address(), STACK.clickHouse()),
            () -> position,
            Runnable::run,
            Runnable::run);
  }

  @AfterEach
  void close() {
    proxy.close();
  }

  @Test
  void aMigrationWithoutChangesCostsTwoQueriesForEachTable() throws IOException {
    UserTableMigrator migrator =
        new UserTableMigrator(
            MigratedDatabase.writerAt(proxy.address(), STACK.clickHouse()), _ -> {});
    List<Integer> counts = new ArrayList<>();
    for (String name : List.of("a", "b", "c")) {
      Files.writeString(folder.resolve(name + ".yaml"), OrdersTable.FILE + "key: currency");
      shop.apply();
      queries.clear();
      assertThat(migrator.apply(folder, "")).isTrue();
      counts.add(queries.size());
    }
    assertThat(counts.getLast() - counts.getFirst()).isEqualTo(4);
  }

  @Test
  void withoutTablesAnEventCostsNoQuery() {
    look();
    queries.clear();

    shop.store("e1", "{}");
    look();

    assertThat(queries).isEmpty();
  }

  @Test
  void onePositionIsEnoughForAnEventAndALookWithoutOneCostsNoQuery() throws IOException {
    Files.writeString(
        folder.resolve("revenue.yaml"), "{from: orders, window: 1d, columns: {cents: sum(cents)}}");
    shop.apply(OrdersTable.FILE);
    look();

    shop.store("e1", "{\"cents\": 7}");
    look();
    assertThat(shop.run("SELECT cents FROM migrated_own.revenue")).containsExactly("7");

    queries.clear();
    look();
    assertThat(queries).isEmpty();
  }

  @Test
  void aDerivedTableStaysUpToDateThroughAnIdleTimeAndTheEventAfterIt() throws IOException {
    Files.writeString(
        folder.resolve("total.sql"), "-- every: 2s\nSELECT count() AS n FROM migrated_own.orders");
    shop.apply(OrdersTable.FILE);
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInSameThread()
        .until(
            () -> {
              look();
              return total().isUpToDate();
            });
    long lastLook = position.readAt().toEpochMilli();
    queries.clear();

    await()
        .atMost(Duration.ofMinutes(2))
        .pollInSameThread()
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> {
              updater.poll();
              return System.currentTimeMillis() - lastLook
                  > TableState.MAX_LAG.plusSeconds(5).toMillis();
            });
    assertThat(queries).as("only until it has seen a running refresh end").hasSizeLessThan(5);

    shop.store("e1", "{}");
    position = FeedPosition.read(shop.writer());
    updater.poll();

    assertThat(total().isUpToDate()).isTrue();
    assertThat(total().watermark().oldest())
        .as("it is not extrapolated")
        .isLessThanOrEqualTo(lastLook);
    assertThat(queries).noneMatch(query -> query.contains("SYSTEM REFRESH"));
  }

  /** Reads one position, and polls until the typed tables and the aggregates have reached it. */
  private void look() {
    position = FeedPosition.read(shop.writer());
    long time = position.readAt().toEpochMilli();
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInSameThread()
        .until(
            () -> {
              updater.poll();
              return new UserTables(shop.writer())
                  .states(updater.progress()).stream()
                      .allMatch(table -> table.hasSchedule() || table.watermark().oldest() >= time);
            });
  }

  private TableState total() {
    return new UserTables(shop.writer()).states(updater.progress()).get(1);
  }
}
