package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ReadingViewsIT extends SchemaContract {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static MigratedDatabase database;

  @Override
  protected Schema schema() {
    return Schema.pipeline();
  }

  @Override
  protected MigratedDatabase database() {
    return database;
  }

  @Override
  protected List<String> deduplicatedTables() {
    return List.of(
        "employee_metrics_hourly",
        "event_keys",
        "events_by_hour",
        "normalized_events",
        "rejected_events");
  }

  @Override
  protected boolean isOwnReleasedView(String name) {
    return schema().views().stream().anyMatch(view -> view.name().equals(name));
  }

  @BeforeEach
  void empty() {
    database = MigratedDatabase.empty(STACK.clickHouse());
  }

  private static void window(String person, String hour, String columns, String values, long v) {
    database.run(
        "INSERT INTO employee_metrics_hourly (org, source, person_id, hour, version, "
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
        "INSERT INTO normalized_events (org, source, event_type, event_id, payload_time,"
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
                    + " review_latency_avg_ms FROM v_employee_metrics_hourly ORDER BY hour"))
        .containsExactly("7 2024-05-01 10:00:00 3 1 4 NULL", "7 2024-05-01 11:00:00 0 1 1 500");
  }

  @Test
  void aDuplicateLateEventCountsOnce() {
    event("twice", "2024-05-01 10:30:00", 1, "7", "{'pr_opened': 1}", 5);
    event("twice", "2024-05-01 10:30:00", 1, "7", "{'pr_opened': 1}", 4);
    assertThat(database.rows("SELECT pr_opened FROM v_employee_metrics_hourly"))
        .containsExactly("1");
  }

  @Test
  void theWindowWithMoreEventsWinsInAnyWriteOrder() {
    window("7", "2024-05-01 10:00:00", "pr_opened", "2", 2);
    window("7", "2024-05-01 10:00:00", "pr_opened", "1", 1);
    assertThat(database.rows("SELECT pr_opened FROM v_employee_metrics_hourly"))
        .containsExactly("2");
    window("7", "2024-05-01 10:00:00", "pr_opened", "1", (1L << 48) | 1);
    assertThat(database.rows("SELECT pr_opened FROM internal_employee_windows"))
        .as("a rebuild under a higher epoch beats a fuller window")
        .containsExactly("1");
  }

  @Test
  void theFirstDeliveryWinsEvenIfAFilterMatchesOnlyItsDuplicate() {
    // A merge would leave one of the two.
    database.run("SYSTEM STOP MERGES normalized_events");
    event("e", "2024-05-01 10:30:00", 0, "7", "{'pr_opened': 1}", 10);
    event("e", "2024-05-01 10:30:00", 1, "8", "{'pr_opened': 1}", 9);
    assertThat(database.rows("SELECT person_id FROM v_events")).containsExactly("7");
    assertThat(database.rows("SELECT person_id FROM v_events WHERE late = 1")).isEmpty();
    assertThat(database.rows("SELECT person_id FROM v_events WHERE person_id = '8'")).isEmpty();
    assertThat(database.rows("SELECT person_id FROM normalized_events")).hasSize(2);
  }

  @Test
  void theAverageOfAnHourWithoutReviewsIsNull() {
    window("7", "2024-05-01 10:00:00", "review_latency_ms, review_latency_count", "3000, 2", 1);
    window("7", "2024-05-01 11:00:00", "review_latency_ms, review_latency_count", "0, 0", 1);
    assertThat(
            database.rows(
                "SELECT review_latency_avg_ms FROM v_employee_metrics_hourly ORDER BY hour"))
        .containsExactly("1500", "NULL");
    assertThat(
            database.rows(
                "SELECT sum(review_latency_ms) / nullIf(sum(review_latency_count), 0) FROM"
                    + " v_employee_metrics_hourly"))
        .containsExactly("1500");
  }

  @Test
  void aReplayedRejectCountsOnce() {
    String insert =
        "INSERT INTO rejected_events (topic, kafka_partition, kafka_offset, reason, detail)"
            + " VALUES ('webhook-events', 0, 1, '%s', 'x')";
    database.run(insert.formatted("malformed_body"));
    database.run(insert.formatted("malformed_body"));
    database.run(insert.formatted("window_expired"));
    assertThat(database.rows("SELECT reason FROM v_rejected_events ORDER BY reason"))
        .containsExactly("malformed_body", "window_expired");
  }

  @Test
  void aPullRequestHasItsNewestStateAndTheNewestNameOfItsRepository() {
    database.run(
        """
        INSERT INTO repositories (org, source, repo_id, name, version)
        VALUES ('acme', 'github', 7, 'acme/store', 1), ('acme', 'github', 7, 'acme/shop', 2), ('beta', 'github', 7, 'beta/api', 3)""");
    for (String row : List.of("'merged', 2", "'open', 1")) {
      database.run(
          "INSERT INTO pull_requests (org, source, repo_id, number, state, version) VALUES ('acme', 'github', 7, 12, %s)"
              .formatted(row));
    }
    assertThat(asAnalyst("SELECT repo_name, number, state FROM v_pull_request_objects"))
        .containsExactly("acme/shop\t12\tmerged");
  }

  @Test
  void anIssueHasItsNewestStateUnlessItIsDeleted() {
    database.run(
        "INSERT INTO repositories (org, source, repo_id, name) VALUES ('acme', 'jira', 9, 'SHOP')");
    for (String row :
        List.of(
            "1, 'Done', false, 2",
            "1, 'To Do', false, 1",
            "2, 'To Do', true, 2",
            "2, 'To Do', false, 1")) {
      database.run(
          "INSERT INTO issues (org, source, repo_id, id, status, deleted, version) VALUES ('acme', 'jira', 9, %s)"
              .formatted(row));
    }
    assertThat(asAnalyst("SELECT project, id, status FROM v_issue_objects"))
        .containsExactly("SHOP\t1\tDone");
  }

  @Test
  void theStableViewsExist() {
    assertThat(Schema.pipeline().views())
        .map(View::name)
        .contains(
            "v_audits",
            "v_completeness",
            "v_employee_metrics_hourly",
            "v_events",
            "v_events_by_hour",
            "v_events_with_payloads",
            "v_issue_objects",
            "v_missed_deliveries",
            "v_pull_request_objects",
            "v_rejected_events",
            "v_rejected_events_with_payloads");
  }

  private static List<String> asAnalyst(String sql) {
    return database.analyst().text(sql, "TSV").lines().toList();
  }
}
