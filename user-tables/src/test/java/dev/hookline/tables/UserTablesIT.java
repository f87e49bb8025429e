package dev.hookline.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.tables.typed.TypedTables;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserTablesIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final TableComparison.Scope ALL =
      new TableComparison.Scope(Instant.parse("2100-01-01T00:00:00Z"), Optional.empty(), List.of());

  @TempDir Path folder;
  private OrdersTable shop;
  private UserTables tables;
  private TableUpdater updater;

  @BeforeEach
  void create() throws IOException {
    shop = OrdersTable.create(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
    tables = new UserTables(shop.writer());
    updater = shop.newUpdater();
    shop.store("e1", "{\"cents\": 7, \"l\": [1, null]}");
    shop.store("e2", "{\"cents\": 5}");
  }

  @Test
  void theComparisonFindsMissingWrongAndSurplusRows() throws IOException {
    shop.apply(OrdersTable.FILE + "  l: {path: l.*, type: Int64}");
    assertThat(compare()).isEqualTo(new TableComparison(2, 0, 0, List.of()));

    shop.run("DELETE FROM typed_orders WHERE event_id = 'e1'");
    shop.run("INSERT INTO typed_orders SELECT * REPLACE (NULL AS int64_cents) FROM typed_orders");
    assertThat(compare().examples())
        .satisfiesExactly(
            example -> assertThat(example).contains("1 missing row", "e1"),
            example -> assertThat(example).contains("1 wrong row", "e2"));
    for (String id : List.of("e1", "e2")) {
      Sql one = Sql.of("event_id = {audited:String}").bind("audited", id);
      var scope = new TableComparison.Scope(ALL.receivedBefore(), Optional.of(one), List.of());
      assertThat(tables.compareValues(scope).wrong()).isEqualTo(id.equals("e2") ? 1 : 0);
    }

    assertThat(tables.fill()).isEmpty();
    assertThat(tables.correctValues()).isOne();
    assertThat(shop.read("cents")).containsExactly("7", "5");
    assertThat(compare().differing()).isZero();

    shop.expirePayloads();
    shop.run(
        "INSERT INTO typed_orders SELECT * REPLACE (toDateTime('2020-01-01') AS payload_time) FROM typed_orders");
    assertThat(compare().examples())
        .singleElement()
        .asString()
        .contains("2 surplus rows in partition 202001");
  }

  @Test
  void aRowThatVanishesAfterItsPayloadIsALossUntilItIsAccepted() throws IOException {
    shop.fill();
    shop.expirePayloads();
    shop.run("DELETE FROM typed_orders WHERE event_id = 'e1'");

    shop.apply(OrdersTable.FILE + "types: [paid]");
    tables.fill();
    assertThat(poll("orders").failure()).contains("has lost 1 row");
    assertThat(tables.findLostRows()).hasSize(1);

    assertThat(tables.acceptLostRows()).isOne();
    await().atMost(Duration.ofMinutes(2)).until(() -> poll("orders").isUpToDate());
    assertThat(shop.read("cents")).containsExactly("NULL", "5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"TRUNCATE TABLE typed_orders", "DELETE FROM typed_orders WHERE event_id = 'e1'"})
  void aRunningUpdaterAddsRemovedRowsAgain(String damage) {
    assertThat(poll("orders").isUpToDate()).isTrue();
    shop.run(damage);
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> poll("orders").isUpToDate() && shop.read("cents").equals(List.of("7", "5")));
  }

  @Test
  void aDerivedTableThatCannotFollowItsChangedInputIsEmptied() throws IOException {
    shop.fill();
    Files.writeString(
        folder.resolve("mean.sql"),
        "-- every: 999d\nSELECT intDiv(ifNull(sum(cents), 0), count()) AS cents FROM migrated_own.orders");
    shop.apply(OrdersTable.FILE);
    assertThat(shop.run("SELECT * FROM migrated_own.mean")).containsExactly("6");

    shop.apply(OrdersTable.FILE + "types: [refunded]");
    assertThat(shop.run("SELECT * FROM migrated_own.mean")).isEmpty();
    assertThat(poll("mean").failure()).isNotEmpty();
  }

  @Test
  void aPayloadThatExpiredBeforeTheTableHadItsTypeIsNoLoss() throws IOException {
    shop.drop();
    shop.apply(OrdersTable.FILE + "types: [refunded]");
    shop.expirePayloads();

    shop.apply(OrdersTable.FILE);

    assertThat(poll("orders").isUpToDate()).isTrue();
    assertThat(shop.read("cents")).containsExactly("NULL", "NULL");
  }

  @Test
  void theProgressOfAnEarlierDefinitionDoesNotCount() throws IOException {
    assertThat(poll("orders").isUpToDate()).isTrue();
    shop.apply(OrdersTable.FILE + "types: [paid]");
    assertThat(tables.states(updater.progress()))
        .singleElement()
        .matches(table -> !table.isUpToDate());
  }

  @Test
  void eachKindOfUnfitValueIsReportedAndAnAbsentValueIsNot() throws IOException {
    shop.apply(
        """
        source: custom-shop
        key: [id]
        partial: true
        columns:
          id: {path: id, type: UInt64}
          fraction: {path: fraction, type: Int64}
          object: {path: object, type: Float64}
          narrow: {path: narrow, type: Int8}
          decimal: {path: decimal, type: "Decimal(4, 2)"}
          flag: {path: flag, type: Bool}
          day: {path: day, type: Date}
          time: {path: time, type: DateTime}
          either: {path: [absent, object], type: Int64}
          elements: {path: [absent.*, elements.*], type: Int64}
          no_array: {path: object.*, type: String}
          cents: {path: cents, type: Int64}
          fallback: {path: [id, narrow], type: Int64}
          blank: {path: blank, type: Int64}
          null_value: {path: nothing, type: Int64}
          text: {path: object, type: String}
          holes: {path: l.*, type: Int64}
          null_array: {path: [nothing.*, blank.*], type: Int64}
        """);
    assertThat(poll("orders").missing()).isEqualTo(MissingValues.NONE);

    shop.store(
        "e3",
        """
        {"id": "abc", "fraction": 19.5, "object": {"a": 1}, "narrow": 128, "decimal": 100, "flag": "yes",
         "day": "2026-02-30", "time": "9999-12-31T00:00:00Z", "elements": [1, "x"], "blank": "", "nothing": null}""");

    assertThat(poll("orders").missing().unfitColumns())
        .containsExactly(
            "id",
            "fraction",
            "object",
            "narrow",
            "decimal",
            "flag",
            "day",
            "time",
            "either",
            "elements",
            "no_array");
  }

  @Test
  void aParentThatCannotHaveThePathIsReported() throws IOException {
    shop.apply(
        """
        source: custom-shop
        columns:
          in_array: {path: array.n, type: Int64}
          in_json: {path: json.n, type: String}
          in_number: {path: number.a.b, type: Int64}
          by_index: {path: number.0, type: Int64}
          in_element: {path: array.*.n.m, type: Int64}
          element: {path: [absent.*, numbers.*.n], type: String}
          above_array: {path: json.list.*, type: Int64}
          fallback: {path: [array.n, number], type: Int64}
          element_fallback: {path: [numbers.*.n, numbers.*], type: Int64}
          not_expanded: {path: [customer.id, customers.0.id], type: String}
          not_expanded_element: {path: [customers.*.id, customer.tags.*], type: String}
          in_nothing: {path: [empty.n, empty.0, blank.0, nothing.n, unset.n, array.3.n], type: Int64}
        """);
    shop.store(
        "e3",
        """
        {"array": [{"n": 5}], "json": "{\\"n\\": 5}", "number": 7, "numbers": [5], "customer": "cus_1",
         "customers": ["cus_1"], "empty": [], "blank": "", "nothing": null, "unset": false}""");

    assertThat(poll("orders").missing().unfitColumns())
        .containsExactly(
            "in_array", "in_json", "in_number", "by_index", "in_element", "element", "above_array");
  }

  @Test
  void aHiddenTableHasNoMissingValuesUntilItsFileIsBack() throws IOException {
    shop.store("e3", "{\"cents\": 19.5}");
    Files.move(folder.resolve("orders.yaml"), folder.resolve("README.md"));
    shop.apply();
    assertThat(poll("orders").missing()).isEqualTo(MissingValues.NONE);

    shop.apply(OrdersTable.FILE);
    assertThat(poll("orders").missing().unfitColumns()).containsExactly("cents");
  }

  @Test
  void missingValuesAreReportedUntilTheFileIsCorrectedOrTheRowsAreGone() throws IOException {
    shop.run("SYSTEM STOP MERGES typed_orders");
    shop.store("e3", "{\"cents\": 19.5}");
    assertThat(poll("orders").missing())
        .isEqualTo(new MissingValues(List.of("cents"), false, false));
    shop.store("e4", "");
    assertThat(poll("orders").missing())
        .isEqualTo(new MissingValues(List.of("cents"), true, false));

    shop.store("e4", "{}");
    shop.apply(OrdersTable.FILE.replace("Int64", "Float64"));
    assertThat(poll("orders").missing()).isEqualTo(MissingValues.NONE);

    shop.store("e5", "{\"cents\": \"many\"}");
    assertThat(poll("orders").missing().unfitColumns()).containsExactly("cents");
    shop.run("SYSTEM START MERGES typed_orders");
    shop.run("DELETE FROM normalized_events WHERE event_id = 'e5'");
    shop.run("DELETE FROM typed_orders WHERE event_id = 'e5'");
    assertThat(poll("orders").missing()).isEqualTo(MissingValues.NONE);
  }

  @Test
  void theUnfitValuesOf060AreFoundAndCanBeAccepted() {
    shop.store("e3", "{\"cents\": 19.5}");
    shop.run("ALTER TABLE typed_orders DROP COLUMN unfit");
    shop.fill();
    shop.apply();
    shop.catchUp(updater);
    assertThat(poll("orders").missing().unfitColumns()).containsExactly("cents");
    assertThat(shop.read("cents")).containsExactly("7", "5", "NULL");

    shop.run(
        "ALTER TABLE typed_orders UPDATE unfit = '' WHERE unfit != '' SETTINGS mutations_sync = 2");
    assertThat(poll("orders").missing()).isEqualTo(MissingValues.NONE);
    updater = shop.newUpdater();
    shop.catchUp(updater);
    assertThat(poll("orders").missing()).isEqualTo(MissingValues.NONE);
  }

  @Test
  void aRestoreKeepsTheMarksOfARenamedColumn() throws IOException {
    shop.store("e3", "{\"cents\": 19.5}");
    shop.fill();
    Files.writeString(folder.resolve("live.yaml"), OrdersTable.FILE.replace("cents: ", "amount: "));
    shop.apply();

    String unfit =
        TypedTables.restoredValues(shop.writer(), "typed_orders", "typed_live").get("unfit");
    assertThat(shop.run("SELECT " + unfit + " FROM typed_orders ORDER BY event_id"))
        .containsExactly("", "", "int64_amount");
  }

  @Test
  void anInterruptedRefreshIsNoFailureAndIsRepeated() throws IOException {
    shop.fill();
    Files.writeString(
        folder.resolve("total.sql"),
        """
        -- every: 999d
        SELECT ifNull(sum(cents), 0) + throwIf(count() > 2, 'stopping', toInt32(394)) AS cents FROM migrated_own.orders
        SETTINGS allow_custom_error_code_in_throwif = 1""");
    shop.apply();
    shop.store("e3", "{}");
    shop.fill();
    shop.run("SYSTEM REFRESH VIEW migrated_own.total");
    assertThatThrownBy(() -> shop.run("SYSTEM WAIT VIEW migrated_own.total"))
        .hasMessageContaining("stopping");
    assertThat(poll("total")).matches(table -> table.failure().isEmpty() && !table.isUpToDate());

    shop.run("DELETE FROM normalized_events WHERE event_id = 'e3'");
    shop.run("DELETE FROM typed_orders WHERE event_id = 'e3'");
    assertTotalOnceUpToDate();
  }

  @Test
  void aViewWithoutItsTableIsBroken() {
    shop.run("DROP TABLE typed_orders SYNC");
    assertThat(poll("orders").failure()).contains("dropped");
  }

  @Test
  void aDerivedTableIsRefreshedIfItReadAnIncompleteTableOrWasEmptied() throws IOException {
    Files.writeString(
        folder.resolve("total.sql"),
        "-- every: 999d\nSELECT ifNull(sum(cents), 0) AS cents FROM migrated_own.orders");
    shop.apply(OrdersTable.FILE);
    assertThat(shop.run("SELECT * FROM migrated_own.total")).containsExactly("0");
    assertTotalOnceUpToDate();

    shop.run("TRUNCATE TABLE migrated_own.total");
    assertTotalOnceUpToDate();

    shop.store("e3", "{\"cents\": 1}");
    long stored = tables.now();
    assertThat(poll("orders").watermark().oldest()).isGreaterThanOrEqualTo(stored);
    assertThat(poll("total").watermark().oldest()).isLessThan(stored);
  }

  private void assertTotalOnceUpToDate() {
    await().atMost(Duration.ofMinutes(2)).until(() -> poll("total").isUpToDate());
    assertThat(shop.run("SELECT * FROM migrated_own.total")).containsExactly("12");
  }

  private TableState poll(String name) {
    updater.poll();
    return tables.states(updater.progress()).stream()
        .filter(table -> table.name().endsWith("." + name))
        .findAny()
        .orElseThrow();
  }

  private TableComparison compare() {
    return tables.compareRows(ALL, name -> true).plus(tables.compareValues(ALL));
  }
}
