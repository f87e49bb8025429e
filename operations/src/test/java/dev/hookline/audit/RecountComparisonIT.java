package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Compares the recount with the view. Each injected difference is reported or marked unverified.
 */
class RecountComparisonIT extends RecountedTables {

  @Test
  void theViewMatchesTheRecountForWindowsAndLateEvents() {
    insertConsistentHours();
    assertThat(summary()).isEqualTo("4 0 0 []");
  }

  @Test
  void aDeletedRowIsADifferentCell() {
    insertConsistentHours();
    database.run("DELETE FROM normalized_events WHERE kafka_offset = 0");
    assertThat(summary())
        .isEqualTo(
            "4 0 1 ['2024-05-01T10:00Z acme github 7 pr_opened: the payloads say 2, the view says 3']");
  }

  @Test
  void aSecondRowForOneEventIsADifferentCell() {
    insertConsistentHours();
    database.run(
        "INSERT INTO normalized_events SELECT * REPLACE ('2024-05-01 10:20:00.001' AS"
            + " payload_time, 'another' AS content_hash) FROM v_events_with_payloads WHERE kafka_offset = 0");
    assertThat(summary()).startsWith("4 0 1 ['2024-05-01T10:00Z acme github 7 pr_opened: ");
  }

  @Test
  void aChangedHourIsADifferentCell() {
    insertConsistentHours();
    database.run(
        "INSERT INTO employee_metrics_hourly SELECT * REPLACE (reviews + 1 AS reviews, version"
            + " + 1 AS version) FROM internal_employee_windows WHERE person_id = '8'");
    assertThat(summary())
        .isEqualTo(
            "4 0 1 ['2024-05-01T11:00Z acme github 8 reviews: the payloads say 1, the view says 2']");
  }

  @Test
  void aWindowWithoutEventsIsADifferentCell() {
    insertConsistentHours();
    window("12", "2024-05-01 10:00:00", "issues_created", "1");
    assertThat(summary())
        .isEqualTo(
            "5 0 1 ['2024-05-01T10:00Z acme github 12 issues_created: the payloads say 0, the view"
                + " says 1']");
  }

  @Test
  void aCellWithAMissingPayloadIsUnverified() {
    insertConsistentHours();
    database.run(
        "INSERT INTO normalized_events SELECT * REPLACE (NULL AS payload, version + 1 AS"
            + " version) FROM v_events_with_payloads WHERE kafka_offset = 0");
    assertThat(summary()).isEqualTo("4 1 0 []");
  }

  @Test
  void anEventCountsForNobodyOnlyIfHourlyActivityWasOff() {
    insertConsistentHours();
    String opened = MetricPayloads.opened(MetricPayloads.HUMAN, TEN);
    insert("github", PR, opened, RECEIVED_AT, "hourly_off", "1");
    assertThat(summary()).isEqualTo("4 0 0 []");
    insert("github", PR, opened, RECEIVED_AT, "hourly_off", "0");
    assertThat(summary()).startsWith("4 0 1 ");
  }

  @Test
  void theDocumentedDeletionLeavesNoHourAndNoDifference() throws IOException {
    insertConsistentHours();
    Path root = Checkout.root();
    String page = Files.readString(root.resolve("docs/operate/personal-data.md"));
    int start = page.indexOf("ALTER TABLE", page.indexOf("## Switch off hourly activity"));
    String statements = page.substring(start, page.indexOf(";\n```", start));
    for (String statement : statements.split(";", -1)) {
      database.run(statement.replace("hookline.", ""));
    }
    assertThat(database.rows("SELECT * FROM v_employee_metrics_hourly")).isEmpty();
    assertThat(summary()).isEqualTo("0 0 0 []");
  }

  @Test
  void aCellWithAnUnparsablePayloadIsUnverified() {
    insertConsistentHours();
    database.run(
        "INSERT INTO normalized_events SELECT * REPLACE ('{\"n\": 1e999}' AS payload, version +"
            + " 1 AS version) FROM v_events_with_payloads WHERE kafka_offset = 0");
    assertThat(summary()).isEqualTo("4 1 0 []");
  }

  @Test
  void aCellWithEventsBeyondTheAuditedOffsetsIsUnverified() {
    insertConsistentHours();
    offset = 1_000;
    github(PR, MetricPayloads.opened(MetricPayloads.HUMAN, TEN));
    assertThat(summary()).isEqualTo("4 1 0 []");
  }

  @Test
  void aProviderWithoutARecountIsUnverifiedAndNotCompared() {
    insertConsistentHours();
    database.run(
        "INSERT INTO normalized_events SELECT * REPLACE ('new' AS source) FROM v_events_with_payloads WHERE"
            + " kafka_offset = 2");
    assertThat(summary()).isEqualTo("5 1 0 []");
  }

  @Test
  void anEmptyDatabaseHasNoCells() {
    assertThat(summary()).isEqualTo("0 0 0 []");
  }

  /** Inserts three opened pull requests and a review. One is late, so no window counts it. */
  private void insertConsistentHours() {
    for (int i = 0; i < 3; i++) {
      insert(
          "github",
          PR,
          MetricPayloads.opened(MetricPayloads.HUMAN, TEN),
          RECEIVED_AT,
          "late, person_id, contributions, payload_time, event_time",
          (i == 2 ? 1 : 0)
              + ", '7', {'pr_opened': 1}, '2024-05-01 10:20:00', '2024-05-01 10:20:00'");
    }
    github(
        REVIEW,
        MetricPayloads.review(
            "submitted", MetricPayloads.OTHER, ELEVEN, MetricPayloads.HUMAN, TEN));
    window("7", "2024-05-01 10:00:00", "pr_opened", "2");
    window(
        "8",
        "2024-05-01 11:00:00",
        "reviews, review_latency_ms, review_latency_count",
        "1, 3600123, 1");
    flush();
  }

  private static void window(String person, String hour, String columns, String values) {
    database.run(
        "INSERT INTO employee_metrics_hourly (org, source, person_id, hour, version, %s) VALUES ('acme', 'github', '%s', '%s', 1, %s)"
            .formatted(columns, person, hour, values));
  }
}
