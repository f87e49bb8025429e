package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.progress.Connections;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.tables.TableComparison;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each planted fault must fail the audit in the expected field. */
class AuditIT extends AuditedLog {

  @Test
  void rowsOfAnEarlierTopicAreNotInventedAndAccountForTheirRedeliveries() throws Exception {
    run(
        "INSERT INTO normalized_events (org, source, event_id, topic_id, kafka_offset, ingest_block)"
            + " SELECT 'acme', 'github', toString(number), 'earlier', number, generateUUIDv7()"
            + " FROM numbers(7)");
    writeAgain("'b'", "'earlier' AS topic_id, 2 AS version, 2 AS kafka_offset");
    run("OPTIMIZE TABLE normalized_events FINAL");
    EventFindings findings = audit(TIMEOUT).findings();
    assertThat(List.of(findings.lost(), findings.invented(), findings.payloadMismatch()))
        .containsOnly(0L);
  }

  @Test
  void correctRowsPass() throws Exception {
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.examples()).isEmpty();
    assertThat(report.passed()).isTrue();
    assertThat(report.toJson().toString().replaceAll("(object_rows.:)\\d+", "$1N"))
        .isEqualTo(
            "{'settled':true,'from_offsets':{'0':0,'1':0},'to_offsets':{'0':5,'1':2},'accepted':6,'rejected':2,'late':1,'rows':4,'lost':0,'invented':0,'duplicates':0,'payload_mismatch':0,'physical_duplicates':0,'expired':0,'aggregate_cells':1,'unverified_cells':0,'aggregate_difference':0,'view_cells':2,'view_difference':0,'table_rows':0,'table_difference':0,'object_rows':N,'object_difference':0,'unverified_objects':0,'examples':[]}"
                .replace('\'', '"'));
  }

  @Test
  void aDeletedRowIsLostAndItsCellDiffers() throws Exception {
    run("DELETE FROM normalized_events WHERE event_id = 'b'");
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.settled()).as("a row that is gone is not waited for").isTrue();
    assertThat(report.failedFields())
        .containsExactly("lost", "aggregate_difference", "view_difference", "object_difference");
    assertThat(report.examples().get(0).detail()).contains("partition 0, offset 1");
  }

  @Test
  void aDuplicateWithOtherContentIsAMismatchWhetherVisibleOrNot() throws Exception {
    writeAgain("'b'", OTHER_CONTENT + ", 0 AS version");
    AuditReport hidden = audit(Duration.ofSeconds(60));
    assertThat(hidden.failedFields())
        .containsExactly("payload_mismatch", "physical_duplicates", "view_difference");
    assertThat(hidden.findings().physicalDuplicates()).isEqualTo(1);

    writeAgain("'c'", OTHER_CONTENT + ", payload_time + 1 AS payload_time");
    AuditReport visible = audit(Duration.ofSeconds(60));
    assertThat(visible.examples())
        .anyMatch(example -> example.detail().contains("with different times or types"));
    assertThat(visible.failedFields())
        .containsExactly(
            "duplicates",
            "payload_mismatch",
            "physical_duplicates",
            "aggregate_difference",
            "view_difference",
            "object_difference");
  }

  @Test
  void aChangedPayloadPassesIfAnErasureChangedIt() throws Exception {
    run(
        "ALTER TABLE normalized_events UPDATE payload = concat(payload, ' '), erased = true WHERE true SETTINGS mutations_sync = 2");
    assertThat(audit(TIMEOUT).failedFields()).isEmpty();
  }

  @Test
  void aChangedPayloadIsAMismatchAlsoWhereNothingIsCountedFromIt() throws Exception {
    writeAgain("'b'", "concat(payload, ' ') AS payload, generateUUIDv7() AS ingest_block");
    assertThat(audit(Duration.ofSeconds(60)).failedFields())
        .containsExactly("payload_mismatch", "physical_duplicates", "view_difference");
  }

  @Test
  void oneChangedByteOfAPayloadIsAMismatch() throws Exception {
    run(
        "ALTER TABLE normalized_events UPDATE payload = replaceOne(payload, '\\n ', '  ') WHERE event_id = 'b' SETTINGS mutations_sync = 2");

    AuditReport report = audit(TIMEOUT);

    assertThat(report.failedFields()).containsExactly("payload_mismatch");
    assertThat(report.examples().get(0).detail()).contains("partition 0, offset 1", "payload");
  }

  @Test
  void aMissingPayloadPassesOnlyIfTheRetentionDeletedIt() throws Exception {
    run(
        "ALTER TABLE normalized_events UPDATE payload = NULL WHERE true SETTINGS mutations_sync = 2");
    assertThat(audit(TIMEOUT).failedFields()).containsExactly("payload_mismatch");

    run(
        "ALTER TABLE normalized_events UPDATE payload_expired = 1 WHERE true SETTINGS mutations_sync = 2");
    assertThat(audit(TIMEOUT).failedFields()).isEmpty();
  }

  @Test
  void replayedRowsArePhysicalDuplicatesAndInflateTheView() throws Exception {
    writeAgain("'b', 'c'", "toUUID('" + OTHER_BLOCK + "') AS ingest_block");
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.failedFields()).containsExactly("physical_duplicates", "view_difference");
    assertThat(report.findings().physicalDuplicates()).isEqualTo(2);
    assertThat(report.examples())
        .containsExactly(
            readAgain(1),
            readAgain(2),
            new AuditReport.Example(
                "view_difference",
                "2024-05-01T10:00Z acme github pull_request: the rows say 3 events of 90 bytes on"
                    + " average, the view says 5 of 90"));
  }

  private static AuditReport.Example readAgain(long offset) {
    return new AuditReport.Example(
        "physical_duplicates",
        "the event at partition 0, offset %d is stored 2 times, in 2 blocks: its record was read again"
            .formatted(offset));
  }

  @Test
  void aBlockInsertedTwiceDuplicatesRowsButNotTheView() throws Exception {
    run(
        "INSERT INTO normalized_events SELECT * FROM v_events_with_payloads WHERE ingest_block = '%s' SETTINGS insert_deduplicate = 0"
            .formatted(FIRST_BLOCK));
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.failedFields()).containsExactly("physical_duplicates");
    assertThat(report.findings().physicalDuplicates()).isEqualTo(3);
    assertThat(report.examples().get(0).detail()).contains("in one block: it was accepted again");
  }

  @Test
  void aViewThatMissesABlockFails() throws Exception {
    run("TRUNCATE TABLE events_by_hour");
    AuditReport report = audit(Optional.empty(), Duration.ofSeconds(60));
    assertThat(report.failedFields()).containsExactly("view_difference");
  }

  @Test
  void aMissingObjectNamesTheCommandThatRestoresIt() throws Exception {
    run("TRUNCATE TABLE accounts");
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.failedFields()).containsExactly("object_difference");
    assertThat(report.examples().get(0).detail())
        .startsWith(
            "differences in accounts: 1 (run 'hookline rebuild'), such as: ('acme', 'github', '7', 'abbott') lacks version");
    assertThat(audit(Optional.of(afterB), TIMEOUT).objects().differing()).isOne();
  }

  @Test
  void aChangedHourIsADifferentCell() throws Exception {
    run(
        "INSERT INTO employee_metrics_hourly SELECT * REPLACE (pr_opened + 1 AS pr_opened, version"
            + " + 1 AS version) FROM internal_employee_windows");
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.failedFields()).containsExactly("aggregate_difference");
    assertThat(report.examples().get(0).detail())
        .isEqualTo(
            "2024-05-01T10:00Z acme github 7 pr_opened: the payloads say 3, the view says 4");
  }

  @Test
  void rowsOfEventsThatNobodySentAreInvented() throws Exception {
    String copy =
        "INSERT INTO normalized_events SELECT * REPLACE (%s, generateUUIDv7() AS ingest_block,"
            + " mapFilter((k, v) -> 0, contributions) AS contributions, '' AS payload) FROM (SELECT * FROM v_events_with_payloads WHERE event_id = 'b')";
    run(copy.formatted("'x' AS event_id"));
    run(copy.formatted("'y' AS event_id, 4711 AS kafka_offset"));
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.failedFields()).containsExactly("invented");
    assertThat(report.findings().invented()).isEqualTo(2);
  }

  @Test
  void sinceComparesLaterRecordsAndTheWholeHoursThatTheyChanged() throws Exception {
    run(
        "INSERT INTO employee_metrics_hourly (org, source, person_id, hour, pr_opened, version) VALUES ('acme', 'github', '7', '2020-01-01 10:00:00', 9, 9)");
    AuditReport passed = audit(Optional.of(afterB), TIMEOUT);
    assertThat(passed.examples())
        .as("the duplicate of a has an older row; 2020 is not compared")
        .isEmpty();
    assertThat(passed.offsets().size()).isEqualTo(5);
    assertThat(passed.aggregates().cells()).isOne();

    writeAgain("'a'", "3 AS kafka_offset, 0 AS version, generateUUIDv7() AS ingest_block");
    assertThat(audit(Optional.of(afterB), TIMEOUT).failedFields()).contains("physical_duplicates");

    run("DELETE FROM normalized_events WHERE event_id = 'a'");
    assertThat(audit(Optional.of(afterB), TIMEOUT).failedFields())
        .containsExactly("lost", "view_difference");
    run("DELETE FROM normalized_events WHERE event_id = 'b'");
    assertThat(audit(Optional.of(afterB), TIMEOUT).failedFields()).contains("aggregate_difference");
  }

  @Test
  void anExpiredEventFails() throws Exception {
    run(
        "INSERT INTO rejected_events (topic, kafka_partition, kafka_offset, reason, org, source,"
            + " event_id) VALUES ('webhook-events', 0, 2, 'window_expired', 'acme', 'github', 'c')");
    assertThat(audit(Duration.ofSeconds(60)).failedFields()).containsExactly("expired");
  }

  @Test
  void theHourlyWindowsAreAwaitedOnlyForEventsOfPersons() throws Exception {
    Duration tooShortForWindows = Duration.ofSeconds(4);
    assertThat(audit(tooShortForWindows).examples().get(0).detail())
        .contains("waiting for the hourly windows");

    run(
        "ALTER TABLE normalized_events UPDATE person_id = '' WHERE true SETTINGS mutations_sync = 2");
    assertThat(audit(tooShortForWindows).settled()).isTrue();
  }

  @Test
  void aJobThatIsBehindIsNotSettledAndSaysHowFarItIs() throws Exception {
    commit(4, 2);
    AuditReport report = audit(Duration.ofSeconds(2));
    assertThat(report.passed()).isFalse();
    assertThat(report.settled()).isFalse();
    assertThat(report.failedFields()).isEmpty();
    assertThat(report.examples())
        .extracting(AuditReport.Example::detail)
        .startsWith(
            "no, all waits together exceeded 2 s, waiting for the job to read Kafka: it is 1 record behind",
            "all counts are preliminary");
  }

  @Test
  void resultsAreStoredIfTheWriterIsConfigured() throws Exception {
    AuditReport report =
        new AuditReport(
            true,
            Optional.empty(),
            new OffsetRanges(Map.of(0, new OffsetRanges.Range(0, 9))),
            AuditReport.Coverage.NONE,
            new EventFindings(9, 0, 0, 8, 1, 0, 0, 0, 0, 0),
            new AuditReport.Aggregates(1, 2, 0),
            new AuditReport.Aggregates(3, 0, 0),
            new AuditReport.Objects(4, 0, 5),
            TableComparison.NONE,
            Optional.empty(),
            List.of(new AuditReport.Example("lost", "it's the event at partition 0, offset 3")));

    assertThat(AuditLog.add(Optional.of(writer()), report)).isEmpty();
    assertThat(AuditLog.add(Optional.empty(), report))
        .contains(
            "this result is not stored in the table audits: the installation file has no"
                + " clickhouse.writerPassword");
    assertThat(
            AuditLog.add(
                    Optional.of(
                        new ClickHouseClient(
                            database.url(), EmbeddedClickHouse.WRITER, "wrong", database.name())),
                    report)
                .orElseThrow())
        .startsWith("this result is not stored in the table audits: ClickHouse at ")
        .doesNotContain("\n");

    assertThat(
            writer()
                .text(
                    "SELECT now() - audited_at < 60, * EXCEPT audited_at FROM v_audits",
                    "JSONCompactEachRow"))
        .isEqualTo(
            "[1, null, false, true, 9, 0, 0, 8, 1, 0, 0, 0, 0, 0, 1, 2, 0, 3, 0, 4, 0, 5, 0, 0, \"%s\", \"1970-01-01 00:00:00.000\", \"\", false, false, null, 0, 0]\n"
                .formatted(report.toJson().toString().replace("\"", "\\\"")));
  }

  @Test
  void anUnreachableServerIsAnError() {
    Connections connections = connections("http://127.0.0.1:1");
    assertThatThrownBy(
            () -> new Audit(connections, Optional.empty(), Duration.ZERO, step -> {}).run())
        .isInstanceOfSatisfying(HooklineException.class, e -> assertThat(e.exitCode()).isEqualTo(2))
        .hasMessageContaining("ClickHouse at http://127.0.0.1:1");
  }
}
