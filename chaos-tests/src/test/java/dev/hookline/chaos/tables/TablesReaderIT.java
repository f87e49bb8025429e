package dev.hookline.chaos.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.audit.ObjectComparison;
import dev.hookline.chaos.checker.Checker;
import dev.hookline.chaos.checker.NoDuplicates;
import dev.hookline.chaos.checker.NotVacuous;
import dev.hookline.chaos.checker.ObjectsAgree;
import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.checker.TableContents;
import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.chaos.checker.TableContents.LedgerRow;
import dev.hookline.chaos.checker.TableContents.PersonCell;
import dev.hookline.chaos.checker.TableContents.RejectedRow;
import dev.hookline.chaos.checker.TableContents.TypeCell;
import dev.hookline.chaos.checker.TableContents.TypeCount;
import dev.hookline.chaos.checker.ViewsAgree;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.EventIdentity;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.traffic.SenderHistory;
import dev.hookline.testsupport.junit.ServersExtension;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TablesReaderIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final long HOUR = Instant.parse("2026-03-02T10:00:00Z").toEpochMilli();
  private static final String BLOCK = "00000000-0000-0001-0000-000000000001";
  private static final String SHA256_OF_BRACES =
      "44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a";

  /**
   * The name of the database, or null if it has to be created. Tests share it until one of them
   * changes a definition, because a migration takes seconds.
   */
  private static String database;

  private static MigrationSettings settings;
  private static ClickHouseClient writer;
  private static ClickHouseClient analyst;
  private boolean definitionChanged;

  @BeforeEach
  void migrateOrEmpty() {
    if (database != null) {
      tables("engine = 'ReplacingMergeTree' AND total_rows > 0")
          .forEach(table -> run("TRUNCATE TABLE " + table));
      return;
    }
    EmbeddedClickHouse server = STACK.clickHouse();
    database = "chaos" + UUID.randomUUID().toString().replace("-", "");
    URI uri = URI.create(server.httpUrl());
    settings =
        MigrationSettings.of(
                uri, EmbeddedClickHouse.WRITER, server.writerPassword(), server.analystPassword())
            .withDatabase(database);
    EventSchema.migrate(settings);
    writer =
        new ClickHouseClient(uri, EmbeddedClickHouse.WRITER, server.writerPassword(), database);
    analyst =
        new ClickHouseClient(uri, EmbeddedClickHouse.ANALYST, server.analystPassword(), database);
    Ledger.create(writer);
    MergeBlocker.apply(writer);
    definitionChanged = false;
  }

  @AfterEach
  void dropIfChanged() {
    if (definitionChanged) {
      drop();
    }
  }

  @AfterAll
  static void drop() {
    if (database != null) {
      writer.text("DROP DATABASE " + database, "TSV");
      database = null;
    }
  }

  private static Stream<String> tables(String where) {
    String sql = "SELECT name FROM system.tables WHERE database = currentDatabase() AND " + where;
    return writer.text(sql, "TSV").lines();
  }

  private void run(String sql) {
    definitionChanged |= sql.matches("(CREATE|ALTER|DROP) .*");
    writer.text(sql, "TabSeparated");
  }

  private TableContents read() {
    return new TablesReader(analyst).read();
  }

  private void insertEvent(String id, String block, String settings) {
    run(
        ("INSERT INTO normalized_events (org, source, event_type, event_id, payload_time,"
                + " event_time, received_at, late, content_hash, person_id, contributions, payload,"
                + " payload_size, ingest_block, version) SETTINGS %s VALUES ('acme', 'github',"
                + " 'push', '%s', '2026-03-02 10:20:30.456', '2026-03-02 10:20:30.456',"
                + " '2026-03-08 00:00:00.001', 1, 'hash', '7', {'reviews': 2}, '{}', 17, '%s', 5)")
            .formatted(settings, id, block));
  }

  private void insertEvent(String id, String block) {
    insertEvent(id, block, "insert_deduplication_token = '" + UUID.randomUUID() + "'");
  }

  private List<Violation> duplicates() {
    return check(new NoDuplicates(), read());
  }

  private static List<Violation> check(Checker checker, TableContents tables) {
    return checker.check(new Observations(SenderHistory.of(List.of(), List.of()), tables));
  }

  private long parts() {
    return Long.parseLong(
        writer
            .text(
                "SELECT count() FROM system.parts WHERE active AND table = 'normalized_events' AND"
                    + " database = '"
                    + database
                    + "'",
                "TabSeparated")
            .strip());
  }

  @Test
  void everythingThatWasWrittenIsReadBack() {
    insertEvent("a", BLOCK);
    run(
        "INSERT INTO employee_metrics_hourly (org, source, person_id, hour, pr_opened, reviews,"
            + " review_latency_ms, review_latency_count, events, version) VALUES ('acme',"
            + " 'github', '7', '2026-03-02 10:00:00', 3, 4, 9000000000, 1, 7, 7)");
    run(
        "INSERT INTO rejected_events (topic, kafka_partition, kafka_offset, reason, org, source,"
            + " event_id, content_hash) VALUES ('t', 1, 2, 'malformed_body', 'acme', 'jira', 'x',"
            + " 'hash-of-x')");
    TableContents tables = read();
    EventRow row =
        new EventRow(
            "acme:github:a",
            "push",
            "hash",
            SHA256_OF_BRACES,
            17,
            HOUR + 20 * 60_000 + 30_456,
            Instant.parse("2026-03-08T00:00:00.001Z").toEpochMilli(),
            true,
            BLOCK);
    assertThat(tables.events()).containsExactly(row);
    assertThat(tables.physical()).containsExactly(row);
    assertThat(tables.ledger()).containsExactly(new LedgerRow(BLOCK, "acme:github:a"));
    assertThat(tables.windows())
        .isEqualTo(
            Map.of(
                cell("pr_opened"), 3L,
                cell("reviews"), 4L,
                cell("review_latency_ms"), 9_000_000_000L,
                cell("review_latency_count"), 1L,
                cell("events"), 7L));
    assertThat(tables.hours())
        .as("the window and the late event")
        .containsEntry(cell("reviews"), 6L)
        .containsEntry(cell("events"), 8L)
        .containsEntry(cell("pr_opened"), 3L);
    assertThat(tables.averages()).isEqualTo(Map.of(cell("review_latency_avg_ms"), 9e9));
    assertThat(tables.eventsByHour())
        .isEqualTo(Map.of(new TypeCell("acme", "github", "push", HOUR), new TypeCount(1, 17)));
    assertThat(tables.rejected())
        .containsExactly(new RejectedRow("acme:jira:x", "malformed_body", "hash-of-x", 0));
  }

  private static PersonCell cell(String metric) {
    return new PersonCell("acme", "github", "7", HOUR, metric);
  }

  @Test
  void anHourWithoutAPayloadHasNoAverageAndARowWithoutOneNoHash() {
    run(
        "INSERT INTO normalized_events (org, source, event_type, event_id, event_time) VALUES"
            + " ('acme', 'github', 'push', 'a', '2026-03-02 10:20:30.456')");
    TableContents tables = read();
    assertThat(tables.eventsByHour().values()).containsExactly(new TypeCount(1, Double.NaN));
    assertThat(tables.events())
        .singleElement()
        .satisfies(row -> assertThat(row.payloadHash()).isEmpty());
  }

  @Test
  void readsAnAverageAndNull() {
    run(
        "INSERT INTO employee_metrics_hourly (org, source, person_id, hour, review_latency_ms,"
            + " review_latency_count, events, version) VALUES ('acme', 'github', '7', '2026-03-02"
            + " 10:00:00', -5000, 3, 3, 3), ('acme', 'github', '8', '2026-03-02 10:00:00', 0, 0, 1,"
            + " 1)");
    PersonCell none = new PersonCell("acme", "github", "8", HOUR, "review_latency_avg_ms");
    assertThat(read().averages())
        .isEqualTo(Map.of(cell("review_latency_avg_ms"), -5_000 / 3.0, none, Double.NaN));
  }

  @Test
  void aNanAverageIsNotReadAsNull() {
    run(
        "CREATE OR REPLACE VIEW v_employee_metrics_hourly AS SELECT *, review_latency_ms /"
            + " review_latency_count AS review_latency_avg_ms FROM internal_employee_windows");
    run(
        "INSERT INTO employee_metrics_hourly (org, source, person_id, hour, reviews, events,"
            + " version) VALUES ('acme', 'github', '7', '2026-03-02 10:00:00', 1, 1, 1)");
    assertThat(read().averages())
        .isEqualTo(Map.of(cell("review_latency_avg_ms"), Double.POSITIVE_INFINITY));
  }

  @Test
  void twoRowsForOneHourOfEventsAreAViolation() {
    insertEvent("a", BLOCK);
    insertEvent("b", BLOCK);
    String event =
        "SELECT org, source, event_type, toDateTime64(toStartOfHour(event_time, 'UTC'), 3, 'UTC')"
            + " AS hour, 1 AS events, toFloat64(17) AS payload_size_avg FROM v_events WHERE event_id = ";
    run("CREATE OR REPLACE VIEW v_events_by_hour AS " + event + "'a' UNION ALL " + event + "'b'");
    TableContents tables = read();
    assertThat(tables.eventsByHour())
        .isEqualTo(
            Map.of(
                new TypeCell("acme", "github", "push", HOUR),
                new TypeCount(2, Double.POSITIVE_INFINITY)));
    assertThat(check(new ViewsAgree(), tables))
        .singleElement()
        .satisfies(
            violation ->
                assertThat(violation.text()).contains("v_events_by_hour has TypeCount[events=2"));
  }

  @Test
  void twoRowsForOneHourOfAPersonAreNotSummed() {
    run(
        "INSERT INTO employee_metrics_hourly (org, source, person_id, hour, reviews, events,"
            + " version) VALUES ('acme', 'github', '7', '2026-03-02 10:00:00', 4, 2, 1)");
    Map<PersonCell, Long> correct = Map.of(cell("reviews"), 4L, cell("events"), 2L);
    assertThat(read().windows()).isEqualTo(correct);
    String half =
        "SELECT * REPLACE (intDiv(reviews, 2) AS reviews, intDiv(events, 2) AS events) FROM"
            + " employee_metrics_hourly FINAL";
    run("CREATE OR REPLACE VIEW internal_employee_windows AS " + half + " UNION ALL " + half);
    assertThat(read().hours()).as("the product's view over it sums").isEqualTo(correct);
    assertThat(read().windows())
        .isEqualTo(Map.of(cell("reviews"), 4L, cell("events"), 2L, cell(TablesReader.ROWS), 2L));
  }

  @Test
  void anObjectThatIsMissingChangedOrInventedIsAViolation() {
    // The shared database has skipped the migration of the objects.
    run("DROP DATABASE " + database + " SYNC");
    new Migrator(settings).migrate();
    Ledger.create(writer);
    definitionChanged = true;
    EventLoader rows = new EventLoader(writer);
    for (int id = 1; id <= 3; id++) {
      String body = "{\"repository\": {\"id\": " + id + ", \"full_name\": \"acme/shop\"}}";
      EventIdentity identity = new EventIdentity("acme", "github", "e" + id);
      rows.add(identity, "star", body, Instant.now());
    }
    rows.flush();
    Observations correct = withObjects();
    assertThat(new ObjectsAgree().check(correct)).isEmpty();
    assertThat(new NotVacuous().check(correct))
        .extracting(Violation::subject)
        .contains("commits")
        .doesNotContain("repositories");

    run("DELETE FROM repositories WHERE repo_id = 1");
    String copy =
        "INSERT INTO repositories SELECT * REPLACE (%s) FROM (SELECT * FROM repositories WHERE repo_id = 2)";
    run(copy.formatted("4 AS repo_id"));
    run(copy.formatted("'other' AS default_branch"));

    assertThat(new ObjectsAgree().check(withObjects()))
        .extracting(Violation::text)
        .satisfiesExactly(
            text -> assertThat(text).contains("1, 'acme/shop') lacks version"),
            text ->
                assertThat(text)
                    .contains(
                        "2, 'acme/shop') has a row that event acme:github:e2 does not produce"),
            text ->
                assertThat(text)
                    .contains(
                        "4, 'acme/shop') has a row that event acme:github:e2 does not produce"));
  }

  private Observations withObjects() {
    return new Observations(
        SenderHistory.of(List.of(), List.of()),
        read(),
        ObjectComparison.ofIdleJob(analyst),
        List.of());
  }

  @Test
  void aCopiedPartIsADuplicateOnlyWithoutFinal() {
    insertEvent("a", BLOCK);
    run("CREATE TABLE copy AS normalized_events");
    run("ALTER TABLE copy ATTACH PARTITION 202603 FROM normalized_events");
    run("ALTER TABLE normalized_events ATTACH PARTITION 202603 FROM copy");
    TableContents tables = read();
    assertThat(tables.physical()).hasSize(2);
    assertThat(tables.events()).hasSize(1);
    assertThat(tables.ledger()).hasSize(1);
    assertThat(duplicates())
        .singleElement()
        .satisfies(
            violation -> assertThat(violation.text()).startsWith("2 rows in normalized_events"));
  }

  @Test
  void aBlockInsertedTwiceIsADuplicateInTableAndLedger() {
    insertEvent("a", BLOCK);
    insertEvent("a", BLOCK);
    assertThat(read().ledger()).hasSize(2);
    assertThat(duplicates())
        .singleElement()
        .satisfies(
            violation ->
                assertThat(violation.text())
                    .contains("rows in normalized_events", "2 times passed to a view"));
  }

  @Test
  void aBlockRetriedWithItsTokenIsNoDuplicate() {
    for (int i = 0; i < 3; i++) {
      insertEvent("a", BLOCK, "insert_deduplication_token = 'one'");
    }
    assertThat(read().physical()).hasSize(1);
    assertThat(duplicates()).isEmpty();
  }

  @Test
  void aDuplicateWithinOneInsertShowsOnlyInTheView() {
    run(
        "INSERT INTO normalized_events (org, source, event_type, event_id, event_time, payload_size)"
            + " VALUES ('acme', 'github', 'push', 'a', '2026-03-02 10:20:30.456', 5), ('acme',"
            + " 'github', 'push', 'a', '2026-03-02 10:20:30.456', 5)");
    TableContents tables = read();
    assertThat(tables.physical()).hasSize(1);
    assertThat(tables.eventsByHour().values()).containsExactly(new TypeCount(2, 5));
    assertThat(check(new ViewsAgree(), tables)).hasSize(1);
    assertThat(check(new NoDuplicates(), tables)).isEmpty();
  }

  @Test
  void mergesStayBlockedAfterARestart() {
    // Drop the other materialized views, which would take most of the time of each insert.
    tables("startsWith(name, 'fill_') AND name <> 'fill_chaos_ledger'")
        .forEach(view -> run("DROP VIEW " + view));
    for (int i = 0; i < 40; i++) {
      insertEvent("a", BLOCK);
    }
    assertThat(parts()).isEqualTo(40);
    STACK.clickHouse().kill();
    STACK.clickHouse().restart();
    // Inserts also trigger merges, so without the MergeBlocker these parts would have been merged
    // by the end of the loop.
    for (int i = 0; i < 40; i++) {
      insertEvent("a", BLOCK);
    }
    assertThat(parts()).isEqualTo(80);
    assertThat(read().physical()).hasSize(80);
    assertThat(read().ledger()).hasSize(80);
  }
}
