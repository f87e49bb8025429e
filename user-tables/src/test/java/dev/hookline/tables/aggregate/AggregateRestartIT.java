package dev.hookline.tables.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test starts after an orderly stop of the worker. A rebuild shows as another marker. */
class AggregateRestartIT {

  private static final String FILE =
      """
      source: custom-shop
      key: [id]
      columns:
        id: {path: id, type: String}
        plan: {path: plan, type: String}
      """;

  private static EmbeddedClickHouse server;

  private OrdersTable shop;
  private Aggregate aggregate;
  private Optional<String> marker;

  @BeforeAll
  static void start(@TempDir Path data) {
    server = EmbeddedClickHouse.startForTests(data);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void runAndStop(@TempDir Path folder) throws IOException {
    shop = new OrdersTable(MigratedDatabase.empty(server).writer(), folder);
    shop.apply(FILE);
    aggregate = AggregateCatalog.list(shop.writer()).get(0);
    shop.run("SYSTEM STOP MERGES " + aggregate.storedName());
    TableUpdater updater = shop.newUpdater();
    shop.catchUp(updater);
    store("1", 1, "a", "free");
    shop.catchUp(updater);
    store("2", 200, "b", "free");
    shop.fill();
    updater.savePositions();
    marker = marker();
  }

  @Test
  void theEventsOfTheMeantimeAreAddedWithoutARebuild() {
    store("3", 300, "a", "pro");

    assertStateAfterStart("a pro", "b free");
    assertThat(marker()).isEqualTo(marker);
  }

  @Test
  void aRestartOfClickHouseAndMergesCauseNoRebuild() {
    restartClickHouse();
    shop.run("OPTIMIZE TABLE typed_orders FINAL");
    shop.run("OPTIMIZE TABLE " + aggregate.storedName() + " FINAL");

    assertStateAfterStart("a free", "b free");
    assertThat(marker()).isEqualTo(marker);
  }

  @Test
  void aPartThatTheRestartHasLostIsFoundThoughAMergeHidesIt() throws IOException {
    String path =
        shop.run(
                "SELECT path FROM system.parts WHERE active AND table = '%s' AND rows > 0 ORDER BY min_block_number LIMIT 1 OFFSET 1"
                    .formatted(aggregate.storedName()))
            .get(0);
    server.kill();
    Files.move(Path.of(path), Path.of(path).resolveSibling("detached").resolve("lost"));
    server.restart();
    shop.run("OPTIMIZE TABLE " + aggregate.storedName() + " FINAL");
    assertThat(shop.current("id")).containsExactly("b");

    assertStateAfterStart("a free", "b free");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "partial: true"})
  @Thorough(except = 1)
  void aDroppedPartIsFoundThoughAMergeHidesIt(String setting) throws IOException {
    shop.apply(FILE + setting);
    aggregate = AggregateCatalog.list(shop.writer()).get(0);
    String table = aggregate.storedName();
    shop.run("SYSTEM STOP MERGES " + table);
    TableUpdater updater = shop.newUpdater();
    shop.catchUp(updater);
    store("3", 300, "a", "pro");
    shop.catchUp(updater);
    String part =
        shop.run(
                "SELECT argMax(name, max_block_number) FROM system.parts WHERE active AND rows > 0 AND table = '"
                    + table
                    + "'")
            .get(0);
    store("4", 400, "b", "pro");
    shop.catchUp(updater);
    updater.savePositions();

    shop.run("ALTER TABLE %s DROP PART '%s'".formatted(table, part));
    shop.run("SYSTEM START MERGES " + table);
    shop.run("OPTIMIZE TABLE " + table + " FINAL");

    assertThat(shop.current("id, plan")).contains("a free");
    assertStateAfterStart("a pro", "b pro");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "TRUNCATE TABLE %s",
        "ALTER TABLE %s DELETE WHERE org = 'acme' SETTINGS mutations_sync = 2",
        "CREATE TABLE %s_build0123 AS %<s",
        "TRUNCATE TABLE typed_orders",
        "ALTER TABLE typed_orders UPDATE unfit = '' WHERE true SETTINGS mutations_sync = 2"
      })
  @Thorough(except = {2, 4})
  void aChangeInTheMeantimeCausesARebuild(String change) {
    shop.run("SYSTEM START MERGES " + aggregate.storedName());
    shop.run(change.formatted(aggregate.storedName()));

    assertStateAfterStart("a free", "b free");
    assertThat(marker()).isNotEqualTo(marker);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEarlierDeliveryThatReplacesARowCausesARebuild(boolean isFilledByAKilledWorker) {
    shop.store("custom-shop", "set", "1", 1, -999, "{\"id\": \"c\", \"plan\": \"pro\"}");
    if (isFilledByAKilledWorker) {
      shop.fill();
    }

    assertStateAfterStart("b free", "c pro");
  }

  @Test
  void aWorkerThatOwesARebuildSavesNoPosition() {
    TableUpdater updater = shop.newUpdater();
    shop.catchUp(updater);
    shop.run(
        "ALTER TABLE typed_orders UPDATE string_plan = 'x' WHERE event_id = '1' SETTINGS mutations_sync = 2");
    updater.savePositions();

    assertStateAfterStart("a x", "b free");
  }

  private void restartClickHouse() {
    server.kill();
    server.restart();
  }

  private void store(String event, int second, String id, String plan) {
    shop.store(
        "custom-shop",
        "set",
        event,
        second,
        0,
        "{\"id\": \"%s\", \"plan\": \"%s\"}".formatted(id, plan));
  }

  private Optional<String> marker() {
    return new AggregateStore(shop.writer(), aggregate).marker();
  }

  private void assertStateAfterStart(String... rows) {
    shop.catchUp(shop.newUpdater());
    assertThat(shop.current("id, plan")).containsExactly(rows);
  }
}
