package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.audit.AuditReport.Aggregates;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Plants differences between the events and the hourly tables. An event's id is its offset. */
class HourComparisonIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private MigratedDatabase database;

  /** Stores three opened pull requests and a review. One is late, so no window counts it. */
  @BeforeEach
  void storeConsistentHours() {
    database = MigratedDatabase.empty(STACK.clickHouse());
    store(0, 3, "'7', map('pr_opened', 1)");
    store(3, 1, "'8', map('reviews', 1, 'review_latency_ms', 5, 'review_latency_count', 1)");
    window("7", "pr_opened", "2");
    window("8", "reviews, review_latency_ms, review_latency_count", "1, 5, 1");
  }

  @Test
  void windowsAndLateEventsAddUpToTheContributions() {
    assertThat(persons().counts()).isEqualTo(new Aggregates(4, 0, 0));
  }

  @Test
  void aDeletedRowAChangedHourAndAWindowWithoutEventsDiffer() {
    database.run("DELETE FROM normalized_events WHERE kafka_offset = 0");
    database.run(
        "INSERT INTO employee_metrics_hourly SELECT * REPLACE (reviews + 1 AS reviews, version + 1 AS version) FROM internal_employee_windows WHERE person_id = '8'");
    window("9", "issues_created", "1");

    assertThat(persons().examples())
        .containsExactly(
            "2024-05-01T10:00Z acme github 7 pr_opened: the payloads say 2, the view says 3",
            "2024-05-01T10:00Z acme github 8 reviews: the payloads say 1, the view says 2",
            "2024-05-01T10:00Z acme github 9 issues_created: the payloads say 0, the view says 1");
  }

  @Test
  void aCellWithAnEventBeyondTheAuditedOffsetsIsUnverified() {
    store(1_000, 1, "'7', map('pr_opened', 1)");

    assertThat(persons().counts()).isEqualTo(new Aggregates(4, 1, 0));
  }

  @Test
  void theDocumentedDeletionLeavesNoHourAndNoDifference() throws IOException {
    String page = Files.readString(Checkout.root().resolve("docs/operate/store-less.md"));
    int start = page.indexOf("ALTER TABLE", page.indexOf("## Switch off hourly activity"));
    for (String statement : page.substring(start, page.indexOf(";\n```", start)).split(";", -1)) {
      database.run(statement.replace("hookline.", ""));
    }

    assertThat(database.rows("SELECT * FROM v_employee_metrics_hourly")).isEmpty();
    assertThat(persons().counts()).isEqualTo(new Aggregates(0, 0, 0));
  }

  @Test
  void aBlockThatTheViewLacksIsFoundWhileItsHourStillGetsEvents() {
    store(4, 10, "'', map()");
    database.run("DELETE FROM events_by_hour WHERE events = 10");
    store(14, 5, "'', map()");

    assertThat(ofNew(database.analyst(), 4, 14).compareNewBlocks().examples())
        .singleElement()
        .asString()
        .contains("the rows say 14 events", "the view says 4");
  }

  @Test
  void aReplayIsFoundAfterItsRowsWereMergedAway() {
    store(0, 2, "'7', map('pr_opened', 1)");
    database.run("OPTIMIZE TABLE normalized_events FINAL");
    store(4, 10, "'', map()");

    assertThat(ofNew(database.analyst(), 4, 14).compareNewBlocks().examples())
        .singleElement()
        .asString()
        .contains("the rows say 14 events", "the view says 16");
  }

  @Test
  void theOlderEventsOfAnHourAreNotReadAgainEvenIfTheOffsetsSplitABlock() throws Exception {
    database.run("SYSTEM STOP MERGES normalized_events");
    store(4, 200_000, "'', map()");
    store(200_004, 100, "'', map()");
    store(200_104, 100, "'', map()");
    store(200_204, 100, "'', map()");

    try (ClickHouseProxy proxy = new ClickHouseProxy(STACK.clickHouse().httpUrl())) {
      HourComparison hours = ofNew(database.as(Password.WRITER, proxy.address()), 200_150, 200_250);
      assertThat(hours.compareNewBlocks().counts()).isEqualTo(new Aggregates(1, 0, 0));
      assertThat(hours.comparePersons().cells()).isZero();
      assertThat(proxy.rowsRead()).isBetween(100L, 10_000L);
    } finally {
      database.run("SYSTEM START MERGES normalized_events");
    }
  }

  private HourComparison.Summary persons() {
    return HourComparison.ofIdleJob(database.analyst(), offsets(0, 1_000));
  }

  private static HourComparison ofNew(ClickHouseClient client, long from, long to) {
    return new HourComparison(
        client, new AuditScope(offsets(from, to), AuditScope.Kind.NEW), () -> false);
  }

  private static OffsetRanges offsets(long from, long to) {
    return new OffsetRanges(Map.of(0, new OffsetRanges.Range(from, to)));
  }

  /** Inserts one block. Of two copies of an event, the older one wins. */
  private void store(long first, long count, String personAndContributions) {
    database.run(
        """
        INSERT INTO normalized_events (org, source, event_type, event_id, kafka_offset, payload_time, event_time, late,
            version, ingest_block, person_id, contributions)
        SELECT 'acme', 'github', 'pull_request', toString(number), number, '2024-05-01 10:20:00', '2024-05-01 10:20:00',
            number = 2, 9000000000000 - toUnixTimestamp64Milli(now64(3)), (SELECT generateUUIDv7()), %s
        FROM numbers(%d, %d)"""
            .formatted(personAndContributions, first, count));
  }

  private void window(String person, String columns, String values) {
    database.run(
        "INSERT INTO employee_metrics_hourly (org, source, person_id, hour, version, %s) VALUES ('acme', 'github', '%s', '2024-05-01 10:00:00', 1, %s)"
            .formatted(columns, person, values));
  }
}
