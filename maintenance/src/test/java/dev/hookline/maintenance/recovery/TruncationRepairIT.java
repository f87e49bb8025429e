package dev.hookline.maintenance.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.audit.AuditReport;
import dev.hookline.audit.AuditedLog;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.maintenance.rejects.RejectFilter;
import dev.hookline.maintenance.rejects.RejectRow;
import dev.hookline.maintenance.rejects.RejectTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the repair, with the topic of {@link AuditedLog} as what Kafka has after a truncation. */
class TruncationRepairIT extends AuditedLog {

  private static final Instant RECEIVED = Instant.parse("2024-05-01T12:00:00Z");
  private static final Instant NOW = Instant.parse("2024-05-01T13:00:00Z");

  private final RejectTable rejects = new RejectTable(writer(), warning -> {});

  @Test
  void theRowsOfLostRecordsAreNotInventedButAllOthersAre() throws Exception {
    // The log has grown again over the offsets 2 to 4. The job has already stored c.
    storeEvent("lost-2", 2, "11:00");
    storeEvent("lost-3", 3, "11:00");
    storeEvent("lost-5", 5, "11:00");
    storeEvent("forged-beside-a-row", 1, "12:00");
    storeEvent("forged-beyond-the-log", 999, "11:00");

    for (int run = 0; run < 2; run++) {
      // The span starts with the first lost row, because the row before it is newer.
      Instant from = Instant.parse("2024-05-01T11:00:00Z");
      assertThat(repair()).containsExactly(new Truncation(0, 2, from, NOW));
    }
    storeEvent("forged-later", 3, "11:00");

    AuditReport report = audit(TIMEOUT);
    assertThat(report.findings().lost()).isZero();
    assertThat(report.findings().invented()).isEqualTo(3);
    assertThat(report.examples())
        .filteredOn(example -> example.field().equals("invented"))
        .allMatch(example -> example.detail().contains("forged"));
  }

  @Test
  void onlyTheCommittedOffsetShowsATruncationIfClickHouseHasLostTheRowsToo() throws Exception {
    assertThat(repair()).isEmpty();
    commit(9, 2);
    assertThat(repair()).containsExactly(new Truncation(0, 5, RECEIVED, NOW));
  }

  @Test
  void aReusedOffsetReplacesNoRejectAndInheritsNoDecision() {
    // The same event was rejected at this offset before each of two truncations.
    storeReject("10:00");
    rejects.drop(RejectFilter.of("1/0"));
    repair();
    storeReject("11:00");
    repair();
    // A restore brings the second reject back, and so does a kill before its deletion.
    storeReject("11:00");
    run("TRUNCATE TABLE log_truncations");
    assertThat(repair()).as("a reject that was moved before shows no truncation").isEmpty();

    List<RejectRow> open = find(List.of());
    assertThat(open)
        .filteredOn(reject -> reject.eventId().equals("odd"))
        .extracting(reject -> reject.id().replaceFirst("@.{8}", "@"), RejectRow::receivedAt)
        .containsExactlyInAnyOrder(
            tuple("1/0", Instant.EPOCH), tuple("1/0@", Instant.parse("2024-05-01T11:00:00Z")));
    assertThat(find(open.stream().map(RejectRow::id).toList()))
        .containsExactlyInAnyOrderElementsOf(open);
    assertThat(
            writer()
                .text("SELECT received_at FROM v_rejected_events WHERE state = 'dropped'", "TSV"))
        .isEqualTo("2024-05-01 10:00:00.000\n");
  }

  private List<RejectRow> find(List<String> ids) {
    return rejects.find(new RejectFilter(ids, Optional.empty(), Optional.empty(), 100));
  }

  private static List<Truncation> repair() {
    try (WebhookLog log = new WebhookLog(connections(STACK.clickHouse().httpUrl()).kafka())) {
      return new TruncationRepair(writer(), log, NOW).repair();
    }
  }

  private static void storeEvent(String id, long offset, String time) {
    writeAgain(
        "'a'",
        "'%s' AS event_id, %d AS kafka_offset, '2024-05-01 %s:00' AS received_at, generateUUIDv7() AS ingest_block"
            .formatted(id, offset, time));
  }

  private static void storeReject(String time) {
    run(
        """
        INSERT INTO rejected_events (topic, kafka_partition, kafka_offset, reason, org, source, event_id,
            received_at, ingest_block)
        SELECT 'webhook-events', 1, 0, 'unreadable_payload', 'acme', 'github', 'odd', '2024-05-01 %s:00',
            generateUUIDv7()"""
            .formatted(time));
    run("OPTIMIZE TABLE rejected_events FINAL");
  }
}
