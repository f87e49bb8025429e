package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.docs.Releases;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ReadingViewsIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static TestDatabase database;

  @BeforeAll
  static void migrate() {
    database = TestDatabase.migrated(STACK.clickHouse());
  }

  @AfterAll
  static void startMerges() {
    database.run("SYSTEM START MERGES DB.normalized_events");
    database.close();
  }

  @BeforeEach
  void empty() {
    database.run("TRUNCATE TABLE DB.normalized_events");
    database.run("TRUNCATE TABLE DB.employee_metrics_hourly");
    database.run("TRUNCATE TABLE DB.rejected_events");
  }

  private static void window(String person, String hour, String columns, String values, long v) {
    database.run(
        "INSERT INTO DB.employee_metrics_hourly (org, source, person_id, hour, version, "
            + columns
            + ") VALUES ('acme', 'github', '"
            + person
            + "', '"
            + hour
            + "', "
            + v
            + ", "
            + values
            + ")");
  }

  private static void event(
      String id, String time, int late, String person, String counts, long v) {
    database.run(
        "INSERT INTO DB.normalized_events (org, source, event_type, event_id, payload_time,"
            + " event_time, late, person_id, person_login, contributions, version) VALUES ('acme',"
            + " 'github', 'pull_request', '"
            + id
            + "', '"
            + time
            + "', '"
            + time
            + "', "
            + late
            + ", '"
            + person
            + "', 'login-of-"
            + person
            + "', "
            + counts
            + ", "
            + v
            + ")");
  }

  @Test
  void anHourIsItsWindowPlusLateEvents() {
    window("7", "2024-05-01 10:00:00", "pr_opened, reviews, events", "2, 1, 3", 3);
    event("late-one", "2024-05-01 10:59:59.999", 1, "7", "{'pr_opened': 1}", 1);
    event(
        "late-two",
        "2024-05-01 11:00:00",
        1,
        "7",
        "{'reviews': 1, 'review_latency_ms': 500, 'review_latency_count': 1}",
        1);
    event("in-time", "2024-05-01 10:30:00", 0, "7", "{'pr_opened': 1}", 1);
    event("nobodys", "2024-05-01 10:30:00", 1, "", "{'pr_opened': 1}", 1);
    event("counts-nothing", "2024-05-01 12:30:00", 1, "7", "{}", 1);

    assertThat(
            database.rows(
                "SELECT person_id, formatDateTime(hour, '%F %T'), pr_opened, reviews, events,"
                    + " review_latency_avg_ms FROM DB.v_employee_metrics_hourly ORDER BY hour"))
        .containsExactly("7 2024-05-01 10:00:00 3 1 4 null", "7 2024-05-01 11:00:00 0 1 1 500.0");
  }

  @Test
  void aDuplicateLateEventCountsOnce() {
    event("twice", "2024-05-01 10:30:00", 1, "7", "{'pr_opened': 1}", 5);
    event("twice", "2024-05-01 10:30:00", 1, "7", "{'pr_opened': 1}", 4);
    assertThat(database.rows("SELECT pr_opened FROM DB.v_employee_metrics_hourly"))
        .containsExactly("1");
  }

  @Test
  void theWindowWithMoreEventsWinsInAnyWriteOrder() {
    window("7", "2024-05-01 10:00:00", "pr_opened", "2", 2);
    window("7", "2024-05-01 10:00:00", "pr_opened", "1", 1);
    assertThat(database.rows("SELECT pr_opened FROM DB.v_employee_metrics_hourly"))
        .containsExactly("2");
    window("7", "2024-05-01 10:00:00", "pr_opened", "1", (1L << 48) | 1);
    assertThat(database.rows("SELECT pr_opened FROM DB.internal_employee_windows"))
        .as("a rebuild under a higher epoch beats a fuller window")
        .containsExactly("1");
  }

  @Test
  void theFirstDeliveryWinsEvenIfAFilterMatchesOnlyItsDuplicate() {
    // A merge would leave one of the two.
    database.run("SYSTEM STOP MERGES DB.normalized_events");
    event("e", "2024-05-01 10:30:00", 0, "7", "{'pr_opened': 1}", 10);
    event("e", "2024-05-01 10:30:00", 1, "8", "{'pr_opened': 1}", 9);
    assertThat(database.rows("SELECT person_id FROM DB.v_events")).containsExactly("7");
    assertThat(database.rows("SELECT person_id FROM DB.v_events WHERE late = 1")).isEmpty();
    assertThat(database.rows("SELECT person_id FROM DB.v_events WHERE person_id = '8'")).isEmpty();
    assertThat(database.rows("SELECT person_id FROM DB.normalized_events")).hasSize(2);
  }

  @Test
  void theAverageOfAnHourWithoutReviewsIsNull() {
    window("7", "2024-05-01 10:00:00", "review_latency_ms, review_latency_count", "3000, 2", 1);
    window("7", "2024-05-01 11:00:00", "review_latency_ms, review_latency_count", "0, 0", 1);
    assertThat(
            database.rows(
                "SELECT review_latency_avg_ms FROM DB.v_employee_metrics_hourly ORDER BY hour"))
        .containsExactly("1500.0", "null");
    assertThat(
            database.rows(
                "SELECT sum(review_latency_ms) / nullIf(sum(review_latency_count), 0) FROM"
                    + " DB.v_employee_metrics_hourly"))
        .containsExactly("1500.0");
  }

  @Test
  void aReplayedRejectCountsOnce() {
    String insert =
        "INSERT INTO DB.rejected_events (topic, kafka_partition, kafka_offset, reason, detail)"
            + " VALUES ('webhook-events', 0, 1, '%s', 'x')";
    database.run(insert.formatted("malformed_body"));
    database.run(insert.formatted("malformed_body"));
    database.run(insert.formatted("window_expired"));
    assertThat(database.rows("SELECT reason FROM DB.v_rejected_events ORDER BY reason"))
        .containsExactly("malformed_body", "window_expired");
  }

  /**
   * A repeated insert of objects or audits writes equal rows: no deduplication window is needed.
   */
  @Test
  void tablesDeduplicateBlocksWhereNeededAndRejectInsertsOnAFullDisk() {
    assertThat(
            database.rows(
                "SELECT name FROM system.tables WHERE database = 'DB'"
                    + " AND engine_full LIKE '%non_replicated_deduplication_window = 10000%'"
                    + " ORDER BY name"))
        .containsExactly(
            "catalogs",
            "employee_metrics_hourly",
            "events_by_hour",
            "normalized_events",
            "rejected_events");
    assertThat(
            database.rows(
                "SELECT DISTINCT extract(engine_full, 'deduplication_window = (\\d+)'),"
                    + " extract(engine_full, 'bytes_to_perform_insert = (\\d+)')"
                    + " FROM system.tables WHERE database = 'DB'"
                    + " AND engine = 'ReplacingMergeTree' AND name <> 'schema_migrations'"
                    + " ORDER BY 1"))
        .containsExactly("0 268435456", "10000 268435456");
  }

  /** ClickHouse keeps no columns for a view with parameters. */
  @Test
  void everyColumnHasAComment() {
    assertThat(
            database.rows(
                "SELECT table, name FROM system.columns WHERE database = 'DB' AND comment = ''"
                    + " AND NOT match(table, '^fill_|^internal_(events|employee)')"))
        .isEmpty();
  }

  @Test
  void eachNullableColumnOfAStableViewSaysWhatNullMeans() {
    assertThat(
            database.rows(
                "SELECT table, name FROM system.columns WHERE database = 'DB' AND match(table, '^v_')"
                    + " AND type LIKE '%Nullable%' AND comment NOT ILIKE '%null%'"))
        .isEmpty();
  }

  @Test
  void theCommentOfAStableViewWithParametersHasACallThatWorks() {
    List<String> calls =
        database.rows(
            "SELECT extract(comment, 'SELECT [*] FROM (.+[)])') FROM system.tables"
                + " WHERE database = 'DB' AND match(name, '^v_') AND match(create_table_query, '[{][a-z_]+:')");

    assertThat(calls)
        .hasSizeGreaterThanOrEqualTo(2)
        .allSatisfy(call -> assertThat(database.rows("SELECT count() FROM DB." + call)).hasSize(1));
    assertThat(database.rows("SELECT * FROM DB.v_dora(org = 'acme')")).hasSizeBetween(13, 14);
  }

  @Test
  void everyReleasedColumnKeepsItsNameAndType() throws IOException {
    Map<String, List<String>> columns = new HashMap<>();
    List<String> broken = new ArrayList<>();
    for (Path release : Releases.ofCheckout().directories()) {
      for (String line : Files.readAllLines(release.resolve("views.tsv"))) {
        String[] fields = line.split("\t", 2);
        if (!columns.computeIfAbsent(fields[0], ReadingViewsIT::describe).contains(fields[1])) {
          broken.add(release.getFileName() + " has " + line);
        }
      }
    }
    assertThat(broken)
        .as("users query these columns: keep them, and add new ones (docs/reference/stability.md)")
        .isEmpty();
  }

  private static List<String> describe(String view) {
    return database.records("DESCRIBE (SELECT * FROM DB." + view + ")").stream()
        .map(row -> row.getString("name") + "\t" + row.getString("type"))
        .toList();
  }

  /** The server does not check them when they are created. */
  @Test
  void everyParameterizedViewReturnsRows() {
    Map<String, String> arguments =
        Map.ofEntries(
            Map.entry("org", "'acme'"),
            Map.entry("repo_id", "0"),
            Map.entry("team", "'core'"),
            Map.entry("service", "''"),
            Map.entry("each", "'team'"),
            Map.entry("role", "'reviewer'"),
            Map.entry("before", "'2026-02-22 18:30:00'"),
            Map.entry("period", "'week'"),
            Map.entry("tz", "'Asia/Kolkata'"),
            Map.entry("from", "'2026-03-01 18:30:00'"),
            Map.entry("to", "'2026-03-08 18:30:00'"),
            Map.entry("at", "now()"),
            Map.entry("time", "'run'"));
    List<String> views =
        database.rows(
            "SELECT name, arrayStringConcat(arrayDistinct(extractAll("
                + "create_table_query, '[{]([a-z_]+):')), ' ') AS parameters"
                + " FROM system.tables WHERE database = 'DB' AND parameters <> ''");
    assertThat(views).hasSizeGreaterThanOrEqualTo(2);
    for (String view : views) {
      List<String> words = List.of(view.split(" "));
      String call =
          words.stream()
              .skip(1)
              .map(name -> "`" + name + "` = " + arguments.get(name))
              .collect(Collectors.joining(", ", "DB." + words.get(0) + "(", ")"));
      // Only those that select facts have no row for an empty period.
      assertThat(database.rows("SELECT * FROM " + call).isEmpty())
          .as(call)
          .isEqualTo(
              words
                  .get(0)
                  .matches(
                      "v_review_queue|internal_(dora_(changes|deployments|groups)|effort|findings|ignored_reviews|live_comments|longest_jobs|silent_clones"
                          + "|explained_checks|manifest_paths|mixed_deployments|reported_services|robots|truncated_changes)"));
    }
  }
}
