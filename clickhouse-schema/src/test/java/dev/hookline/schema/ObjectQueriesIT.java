package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compares and refills an object table that two materialized views write. */
class ObjectQueriesIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static TestDatabase database;
  private static ObjectQueries queries;

  @BeforeAll
  static void create() {
    database = TestDatabase.migrated(STACK.clickHouse());
    queries = new ObjectQueries(database.settings().database());
    database.run(
        "CREATE TABLE DB.things (org LowCardinality(String), id UInt64, title Nullable(String),"
            + " labels Array(String), open Bool, source String DEFAULT 'jira', updated_at"
            + " DateTime64(3, 'UTC'), version UInt64) ENGINE = ReplacingMergeTree(version) ORDER BY"
            + " (org, id) SETTINGS non_replicated_deduplication_window = 0");
    database.run(
        "CREATE MATERIALIZED VIEW DB.fill_things_github TO DB.things AS WITH (t ->"
            + " toUInt64(toUnixTimestamp64Milli(t))) AS version_of SELECT org, o.id AS id, o.title AS"
            + " title, o.labels AS labels, o.state = 'open' AS open, source, payload_time AS"
            + " updated_at, version_of(updated_at) AS version FROM (SELECT org, source, payload_time,"
            + " arrayJoin(JSONExtract(ifNull(payload, ''), 'Array(Tuple(id UInt64, title String,"
            + " labels Array(String), state String))')) AS o FROM DB.normalized_events WHERE source ="
            + " 'github')");
    database.run(
        "CREATE MATERIALIZED VIEW DB.fill_things_jira TO DB.things AS SELECT org,"
            + " toUInt64OrZero(JSONExtractString(payload, 'id')) AS id, payload_time AS"
            + " updated_at, 1 AS version FROM DB.routed_jira WHERE source = 'jira'");
  }

  @AfterAll
  static void drop() {
    database.close();
  }

  @BeforeEach
  void fill() {
    database.run("TRUNCATE TABLE DB.normalized_events");
    database.run("TRUNCATE TABLE DB.things");
    event("github", "a", "2024-04-30 10:00:00", "[{\"id\": 1, \"title\": \"old\"}]");
    event(
        "github",
        "b",
        "2024-05-01 10:00:00",
        "[{\"id\": 1, \"title\": \"it''s new\", \"labels\": [\"x\"]}, {\"id\": 2}]");
    event("jira", "c", "2024-05-02 10:00:00", "{\"id\": \"3\"}");
  }

  @Test
  void findsOnlyTablesThatKeepVersions() {
    assertThat(database.rows(queries.tables()))
        .anyMatch(table -> table.startsWith("things org, id version `org`, `id`, "))
        .noneMatch(table -> table.startsWith("events_by_hour "));
  }

  @Test
  void matchingTablesHaveNoDifference() {
    assertThat(database.rows("SELECT id, title, source, version FROM DB.things FINAL ORDER BY id"))
        .containsExactly(
            "1 it's new github 1714557600000", "2  github 1714557600000", "3 null jira 1");
    assertThat(comparison()).isEqualTo("3 0 []");
  }

  @Test
  void aDuplicateEventCausesNoDifference() {
    database.run(
        "INSERT INTO DB.normalized_events SELECT * REPLACE (received_at + 9 AS received_at, version"
            + " - 9 AS version, generateUUIDv7() AS ingest_block) FROM DB.v_events");
    assertThat(comparison()).isEqualTo("3 0 []");
  }

  @Test
  void missingStaleExtraAndChangedObjectsDiffer() {
    database.run("DELETE FROM DB.things WHERE id = 1 AND version = 1714557600000");
    database.run("DELETE FROM DB.things WHERE id = 3");
    database.run("INSERT INTO DB.things (org, id, version) VALUES ('acme', 4, 5)");
    database.run(
        "INSERT INTO DB.things SELECT * REPLACE (true AS open) FROM DB.things FINAL WHERE id = 2");

    assertThat(comparison())
        .isEqualTo(
            "4 4 ['('acme',1) lacks version 1714557600000', '('acme',2) has other values than its event"
                + " in version 1714557600000', '('acme',3) lacks version 1', '('acme',4) has version"
                + " 5, which no event has']");
  }

  @Test
  void aMonthlyRefillRestoresMissingRowsAndIsIdempotent() {
    List<String> expected = database.rows("SELECT * FROM DB.things FINAL ORDER BY id");
    database.run("TRUNCATE TABLE DB.things");
    assertThat(database.rows(queries.months())).containsExactly("202404", "202405");

    refill(202405);
    assertThat(database.rows("SELECT * FROM DB.things FINAL ORDER BY id")).isEqualTo(expected);
    refill(202404);
    refill(202405);

    assertThat(database.rows("SELECT * FROM DB.things FINAL ORDER BY id")).isEqualTo(expected);
    assertThat(comparison()).isEqualTo("3 0 []");
  }

  /** The sink relies on this after a server was killed between the table and its views. */
  @Test
  void aDeduplicatedBlockStillReachesTheChainedViews() {
    String insert =
        "INSERT INTO DB.normalized_events (source, event_id, payload) SETTINGS"
            + " insert_deduplication_token = 'once', deduplicate_blocks_in_dependent_materialized_views = 1"
            + " VALUES ('jira', 'd', '{\"id\": \"4\"}')";
    database.run(insert);
    database.run("DELETE FROM DB.things WHERE id = 4");
    database.run(insert);

    assertThat(database.rows("SELECT count() FROM DB.normalized_events WHERE event_id = 'd'"))
        .containsExactly("1");
    assertThat(database.rows("SELECT count() FROM DB.things WHERE id = 4")).containsExactly("1");
  }

  private void event(String source, String id, String time, String payload) {
    database.run(
        "INSERT INTO DB.normalized_events (org, source, event_type, event_id, payload_time, payload,"
            + " version) VALUES ('acme', '%s', 'thing', '%s', '%s', '%s', 100)"
                .formatted(source, id, time, payload));
  }

  private static ObjectTable things() {
    return database.records(queries.tables()).stream()
        .map(
            row ->
                new ObjectTable(
                    row.getString(1),
                    row.getString(2),
                    row.getString(3),
                    row.getString(4),
                    row.getString(5)))
        .filter(table -> table.name().equals("things"))
        .findFirst()
        .orElseThrow();
  }

  private String comparison() {
    return database.rows(queries.comparison(things())).get(0);
  }

  private void refill(int month) {
    database.run(queries.refill(things(), month));
  }
}
