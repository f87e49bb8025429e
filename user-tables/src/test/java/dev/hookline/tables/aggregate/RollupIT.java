package dev.hookline.tables.aggregate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.TableComparison;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.UserTables;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.tables.typed.TypedTableAuditor;
import dev.hookline.tables.typed.TypedTables;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollupIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String FILE = "from: orders\nwindow: 1d\ncolumns:\n  cents: sum(cents)\n";
  private static final String EVENTS =
      """
      INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, event_time, received_at, version, payload, ingest_block)
      SELECT '%s', 'custom-shop', 'paid', toString(generateUUIDv4()), toDateTime('%s', 'UTC') + number * %d AS time, time, time, 1,
          concat('{"cents": 1, "email": "', number, '"}'), generateUUIDv7() FROM numbers(%d)""";

  @TempDir Path folder;
  private OrdersTable shop;
  private TableUpdater updater;

  @BeforeEach
  void create() throws IOException {
    shop = OrdersTable.create(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
    updater = shop.newUpdater();
  }

  @ParameterizedTest
  @CsvSource({
    "Europe/Berlin, 1d, 2024-03-30 00:00:00",
    "Europe/Berlin, 1d, 2024-10-26 00:00:00",
    "Europe/Berlin, 1h, 2024-10-26 00:00:00",
    "America/Santiago, 1d, 2024-09-07 00:00:00",
    "Asia/Kathmandu, 1h, 2024-01-31 00:00:00",
    "America/New_York, 1d, 1970-01-01 00:00:00",
    "UTC, 1min, 2024-01-31 00:00:10"
  })
  void theWindowsAreThoseOfJavaAlsoForLateEvents(ZoneId zone, String window, String start)
      throws IOException {
    shop.run(EVENTS.formatted("acme", start, 1800, 150));
    follow(FILE.replace("1d", window) + "timeZone: " + zone);
    shop.run(EVENTS.formatted("acme", start, 1800, 150));
    ChronoUnit unit =
        Map.of("1d", ChronoUnit.DAYS, "1h", ChronoUnit.HOURS)
            .getOrDefault(window, ChronoUnit.MINUTES);
    Map<Long, Integer> expected = new TreeMap<>();
    for (int i = 0; i < 150; i++) {
      Instant time = Instant.parse(start.replace(' ', 'T') + "Z").plusSeconds(i * 1800L);
      expected.merge(
          Math.max(0, time.atZone(zone).truncatedTo(unit).toEpochSecond()), 2, Integer::sum);
    }
    assertThat(read("concat(toUInt32(window_start), '=', cents)"))
        .isEqualTo(expected.entrySet().stream().map(Object::toString).toList());
    assertThat(shop.auditAggregates("true", "false")).isEmpty();
  }

  @Test
  void anyAggregateFunctionFollowsDuplicatesAndRemovedRows() throws IOException {
    follow(
        FILE
            + "  events: COUNT(*)\n  mean: quantile(0.5)(cents / 3)\n  buyers: uniqExactState(email)\ngroupBy: [currency]\nwhere: cents % 2 = 1 OR currency IN ('{first:UInt32}') -- odd");
    shop.store("1", "{\"cents\": 3, \"currency\": \"eur\", \"email\": \"a\"}");
    shop.store("2", "{\"cents\": 2}");
    shop.store("3", "{\"cents\": 9}");
    String columns = "currency, cents, mean, finalizeAggregation(buyers)";
    assertThat(read(columns)).containsExactlyInAnyOrder("eur 3 1 1", "NULL 9 3 0");
    shop.store("3", "{\"cents\": 9}");
    assertThat(read("cents")).containsExactlyInAnyOrder("3", "9");
    for (String table : List.of("normalized_events", "typed_orders")) {
      shop.run("DELETE FROM " + table + " WHERE event_id != '2'");
    }
    assertThat(shop.auditAggregates()).singleElement().asString().contains("revenue", "1 window");
    assertThat(read(columns)).isEmpty();
  }

  @Test
  void noAuditDependsOnTheSettingsOfItsSession() throws IOException {
    shop.apply(
        OrdersTable.FILE
            + """
              due: {path: due, type: DateTime64(6), timeZone: Asia/Tokyo}
              day: {path: due, type: Date}
              price: {path: price, type: "Decimal(18, 4)"}
              rate: {path: price, type: Float64}
              paid: {path: paid, type: Bool}
              tags: {path: "tags.*", type: String}
            key: [due]
            """);
    shop.store(
        "1",
        """
        {"cents": 0, "email": "o'hara \\" \\\\", "due": "2024-03-02 09:00:00.5", "price": 1.5, "paid": true, "tags": ["it's", null]}""");
    shop.store("2", "{}");
    follow(
        FILE
            + """
              last_seen: max(event_time)
              last_received: max(received_at)
              seconds: max(toDateTime(cents))
              in_zone: max(toTimeZone(due, 'America/Santiago'))
              first_day: min(day)
              total: sum(price)
              not_finite: "[sum(rate) / 0, 0 / sum(cents), -0.0]"
              all_tags: groupArrayArray(tags)
              pair: any((email, event_time))
              by_email: any(map(ifNull(email, ''), due))
            groupBy: [paid, due]
            """);
    assertThat(read("total")).containsExactlyInAnyOrder("1.5", "NULL");

    ClickHouseClient session =
        shop.writer()
            .withSettings(
                Map.of(
                    "session_timezone", "Asia/Kathmandu",
                    "date_time_64_output_format_cut_trailing_zeros_align_to_groups_of_thousands",
                        "1",
                    "output_format_decimal_trailing_zeros", "1",
                    "output_format_values_escape_quote_with_quote", "1",
                    "bool_true_representation", "yes"));
    assertThat(new OrdersTable(session, folder).auditAggregates()).isEmpty();
    TypedTableAuditor auditor =
        new TypedTableAuditor(
            session,
            TypedTables.list(session).get(0),
            new TableComparison.Scope(Instant.now(), Optional.empty(), List.of()));
    assertThat(auditor.compareRows().plus(auditor.compareValues()).examples()).isEmpty();
  }

  @Test
  void aRollupOfTheLastReleaseIsBuiltAgainAlsoIfItsFileIsInvalid() throws IOException {
    shop.store("1", "{\"cents\": 3}");
    follow(FILE);
    Aggregate current = AggregateCatalog.list(shop.writer()).get(0);
    Aggregate old = Aggregate.parse(current.toJson().replaceFirst(",\"format\":\\d+", ""));
    String view = shop.writer().text("SHOW CREATE migrated_own.revenue", "TSVRaw");
    shop.run("RENAME TABLE %s TO %s".formatted(current.storedName(), old.storedName()));
    shop.run(
        "ALTER TABLE %s MODIFY COMMENT %s".formatted(old.storedName(), Literals.of(old.toJson())));
    shop.run(
        view.replace("CREATE", "CREATE OR REPLACE")
            .replace(current.storedName(), old.storedName()));

    assertThat(apply(FILE + "typo: 1")).contains("error", "rebuilt migrated_own.revenue");

    assertThat(AggregateCatalog.list(shop.writer())).containsExactly(current);
    assertThat(read("cents")).containsExactly("3");
    assertThat(apply(FILE)).isEmpty();
  }

  @Test
  void aRefreshThatReadOlderDataLosesAndTheAuditFindsAChangedValue() throws IOException {
    shop.store("1", "{\"cents\": 3}");
    follow(FILE);
    String table = AggregateCatalog.list(shop.writer()).get(0).storedName();
    String older = shop.writer().text("SELECT * FROM " + table, "TSV");
    shop.store("2", "{\"cents\": 4}");
    shop.catchUp(updater);
    shop.writer().insert(table, "TSV", older.getBytes(UTF_8));
    assertThat(read("cents")).containsExactly("7");
    shop.run("INSERT INTO %s SELECT * REPLACE ([tuple(8)] AS groups) FROM %<s".formatted(table));
    assertThat(shop.auditAggregates()).hasSize(1);
  }

  @Test
  void theAuditOfAWindowsLastEventFindsItMissingStaleOrWrong() throws IOException {
    follow(FILE);
    shop.store("1", "{\"cents\": 3}");
    shop.fill();
    assertThat(shop.auditAggregates("event_id = '1'", "false")).as("missing").hasSize(1);
    shop.catchUp(updater);

    shop.store("2", "{\"cents\": 4}");
    shop.fill();
    assertThat(shop.auditAggregates("event_id = '1'", "event_id = '2'")).as("busy").isEmpty();
    assertThat(shop.auditAggregates("event_id = '2'", "false")).as("stale").hasSize(1);
    shop.catchUp(updater);
    assertThat(shop.auditAggregates("event_id = '2'", "false")).isEmpty();

    shop.store("custom-shop", "paid", "3", 0, -60, "{}");
    shop.fill();
    assertThat(shop.auditAggregates("event_id = '2'", "event_id = '3'"))
        .as("busy with an event that was received earlier")
        .isEmpty();
    shop.catchUp(updater);

    shop.run(
        "INSERT INTO %s SELECT * REPLACE ([tuple(8)] AS groups) FROM %<s"
            .formatted(AggregateCatalog.list(shop.writer()).get(0).storedName()));
    assertThat(shop.auditAggregates("event_id = '3'", "false")).as("wrong").hasSize(1);
    assertThat(shop.auditAggregates("false", "false")).as("not touched").isEmpty();
  }

  @Test
  void theAuditsOwnNamesHideNoColumnOfTheUser() throws IOException {
    Files.writeString(
        folder.resolve("moves.yaml"),
        "source: custom-shop\ncolumns: {start: {path: cents, type: Int64}, sign: {path: cents, type: Int64}, last_received: {path: cents, type: Int64}}");
    shop.apply();
    shop.store("1", "{\"cents\": 3}");
    follow(
        "{from: moves, window: 1h, where: sign > 1, columns: {cents: sum(start + last_received)}}");

    assertThat(read("cents")).containsExactly("6");
    assertThat(shop.auditAggregates("true", "false")).isEmpty();
  }

  @Test
  void tooManyGroupsAreAnErrorOnlyForThatWindow() throws IOException {
    shop.store("1", "{\"cents\": 3}");
    follow(FILE + "groupBy: email");
    shop.run(EVENTS.formatted("other", "2024-03-02 00:00:00", 0, RollupSql.MAX_GROUPS + 1));
    assertThatThrownBy(() -> read("cents")).hasMessageContaining("more than 10000 groups");
    assertThatThrownBy(() -> shop.run("SELECT count() FROM migrated_own.revenue"))
        .hasMessageContaining("more than 10000 groups");
    assertThat(failure()).contains("2024-03-02 00:00:00 of other", "10,000 groups");
    assertThat(shop.run("SELECT cents FROM migrated_own.revenue WHERE org = 'acme'"))
        .containsExactly("3");
  }

  @Test
  void aBadFileNamesItsKeyAndKeepsTheOldTable() throws IOException {
    shop.store("1", "{\"cents\": 3}");
    follow(FILE);
    for (String expression :
        List.of(
            "max(payload)",
            "max(int64_cents)",
            "cents",
            "count(), 1",
            "uniqExact(tuple(*))",
            "count(DISTINCT *)",
            "sum(cents AS email)",
            "1 FROM normalized_events",
            "1 UNION ALL SELECT 2",
            "(SELECT max(payload) FROM normalized_events)",
            "countIf(email IN started_backups)",
            "countIf(cents IN numbers(3))",
            "max(NOW())",
            "max(file('x'))",
            "sum(arrayJoin([1, 2]))",
            "sum(count()) OVER ()",
            "max(COLUMNS('cents') APPLY rand)",
            "count() SETTINGS max_threads = 9",
            "max(current_timestamp)")) {
      assertThat(apply(FILE + "  bad: " + expression))
          .as(expression)
          .contains("revenue.yaml: columns.bad: ");
    }
    for (String line :
        List.of(
            "where: event_time > today()",
            "where: email",
            "where: sum(cents) > 1",
            "groupBy: [emial]",
            "groupBy: [org]",
            "timeZone: Mars")) {
      assertThat(apply(FILE + line)).contains("error", "revenue.yaml", line.split(":", 2)[0] + ":");
    }
    assertThat(apply(FILE + "where: type = 'paid'"))
        .contains("`type`; the typed table has the columns org, event_id, event_type, ");
    assertThat(apply(FILE.replace("orders", "v_events")))
        .contains("from: must be one of the typed tables [orders]");
    assertThat(apply("{from: orders, window: 1d, columns: {s: sumIf(cents, cents > 0)}}"))
        .contains("revenue.yaml: columns.s: is cut off", "in double quotes");
    assertThat(read("cents")).containsExactly("3");
    apply(FILE.replace("orders", "orders_current"));
    assertThat(shop.apply(OrdersTable.FILE + "key: email"))
        .contains("from: orders_current is a current state", "write a derived table");
  }

  @Test
  void aRollupOfARemovedColumnIsUnreadableUntilItsFileIsDeleted() throws IOException {
    follow(FILE + "groupBy: email");
    assertThat(shop.apply(OrdersTable.FILE.replace("  email", "#")))
        .contains("revenue.yaml: groupBy", "cannot be read");
    assertThat(failure()).contains("is not stored");
    assertThat(shop.run("SHOW TABLES LIKE 'typed%'"))
        .containsExactly("typed__positions", "typed_orders");
    Files.delete(folder.resolve("revenue.yaml"));
    assertThat(shop.apply()).contains("dropped migrated_own.revenue").doesNotContain("error");
  }

  @Test
  void aFilterOnTheTimeReadsOnlyItsMonthAndFindsEventsWithoutATime() {
    shop.run(EVENTS.formatted("acme", "2024-01-01 00:00:00", 86_400, 366));
    shop.run(EVENTS.formatted("acme", "2024-01-01 00:00:00", 86_400, 366));
    shop.run(
        EVENTS
            .formatted("acme", "1970-01-01 00:00:00", 0, 1)
            .replace("time, time, time", "time, '2024-06-15', '2024-06-15'"));
    shop.catchUp(updater);
    for (String view : List.of("v_events", "migrated_own.orders")) {
      assertThat(
              shop.run(
                  "SELECT count() FROM "
                      + view
                      + " WHERE toDate(event_time) = '2024-06-15' SETTINGS max_rows_to_read = 100, use_skip_indexes_on_data_read = 0"))
          .containsExactly("3");
    }
  }

  private String failure() {
    return new UserTables(shop.writer()).states(updater.progress()).get(1).failure();
  }

  private String apply(String file) throws IOException {
    Files.writeString(folder.resolve("revenue.yaml"), file);
    return shop.apply();
  }

  private void follow(String file) throws IOException {
    assertThat(apply(file)).startsWith("created migrated_own.revenue");
    shop.catchUp(updater);
  }

  private List<String> read(String columns) {
    shop.catchUp(updater);
    assertThat(shop.auditAggregates()).isEmpty();
    return shop.run("SELECT " + columns + " FROM migrated_own.revenue ORDER BY window_start");
  }
}
