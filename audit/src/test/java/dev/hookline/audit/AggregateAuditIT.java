package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.status.Figure;
import dev.hookline.tables.MissingValues;
import dev.hookline.tables.TableProgress;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.TableWatermark;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AggregateAuditIT extends AuditedLog {
  private final List<TableProgress> progress = new ArrayList<>();

  @Test
  void aWrongStateOrWindowFailsTheContinuousAuditUnlessItIsBeingRebuilt(@TempDir Path folder)
      throws Exception {
    TableUpdater updater = createTables(folder);
    report(updater, TableWatermark.at(Long.MAX_VALUE - 1));
    assertThat(auditFromTheStart().passed()).isTrue();

    run(
        "ALTER TABLE typed_pulls UPDATE string_login = NULL WHERE true SETTINGS mutations_sync = 2");
    AuditReport failed = auditFromTheStart();
    assertThat(failed.failedFields()).containsExactly("table_difference");
    assertThat(failed.tables().examples())
        .anyMatch(line -> line.contains("pulls_current") && line.contains("1 object"))
        .anyMatch(line -> line.contains("authors") && line.contains("1 window"));

    assertThat(audit(Optional.of(afterB), TIMEOUT).tables().missing()).isEqualTo(2);

    report(updater, TableWatermark.UNKNOWN);
    AuditReport rebuilding = auditFromTheStart();
    assertThat(rebuilding.passed()).isTrue();
    assertThat(rebuilding.coverage().completeUntil()).contains(Instant.EPOCH);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM typed_pulls WHERE event_id = 'b'",
        "ALTER TABLE typed_pulls UPDATE string_login = NULL WHERE true SETTINGS mutations_sync = 2"
      })
  @Thorough(except = 1)
  void anotherWorkerReturnsToTheEventsOfASkippedTable(String damage, @TempDir Path folder)
      throws Exception {
    TableUpdater updater = createTables(folder);
    report(updater, TableWatermark.UNKNOWN);
    assertThat(auditAsNewWorker(100).offsets().size()).isEqualTo(7);
    assertThat(auditAsNewWorker(100).passed()).isTrue();
    run(damage);

    report(updater, TableWatermark.at(Long.MAX_VALUE - 1));

    assertThat(auditAsNewWorker(100).failedFields()).containsExactly("table_difference");
    assertThat(ContinuousAudit.stage(writer()).completeUntil()).isEqualTo(Instant.EPOCH);
    assertThat(ContinuousAuditIT.status().figures()).containsEntry(Figure.AUDIT_OK, 0.0);
  }

  @Test
  void theSkippedEventsAreComparedInBoundedStepsBeforeTheTimeAdvances(@TempDir Path folder)
      throws Exception {
    TableUpdater updater = createTables(folder);
    report(updater, TableWatermark.UNKNOWN);
    auditAsNewWorker(100);
    report(updater, TableWatermark.at(Long.MAX_VALUE - 1));

    List<AuditReport> reports = new ArrayList<>();
    try (ContinuousAudit audit = newWorker(2 * 2)) {
      do {
        reports.add(audit.poll().orElseThrow());
      } while (audit.hasBacklog());
    }

    assertThat(reports).extracting(report -> report.tables().rows()).containsExactly(2L, 1L, 1L);
    assertThat(reports)
        .extracting(
            report -> report.coverage().completeUntil().orElseThrow().isAfter(Instant.EPOCH))
        .containsExactly(false, false, true);
    assertThat(auditAsNewWorker(100).tables().rows()).isZero();
  }

  @Test
  void anAuditOfRecentRecordsDoesNotCoverWhatATableHasSkipped(@TempDir Path folder)
      throws Exception {
    report(createTables(folder), TableWatermark.UNKNOWN);
    auditAsNewWorker(100);

    assertThat(audit(Optional.of(afterB), TIMEOUT).coverage().completeUntil()).isEmpty();
    assertThat(audit(TIMEOUT).coverage().completeUntil()).isPresent();
  }

  @Test
  void anEventThatAManualAuditLeftOutIsComparedByTheWorker(@TempDir Path folder) throws Exception {
    run(
        "ALTER TABLE normalized_events UPDATE received_at = '2099-01-01', payload_expired = 1 WHERE event_id = 'big' SETTINGS mutations_sync = 2");
    report(createTables(folder), TableWatermark.at(Long.MAX_VALUE - 1));
    run("DELETE FROM typed_pulls WHERE event_id = 'big'");
    AuditReport manual = audit(TIMEOUT);
    assertThat(manual.passed()).isTrue();
    assertThat(AuditLog.add(Optional.of(writer()), manual)).isEmpty();

    assertThat(auditAsNewWorker(100).failedFields()).containsExactly("table_difference");
  }

  @AfterEach
  void dropTables(@TempDir Path folder) {
    new OrdersTable(writer(), folder).drop();
  }

  private static TableUpdater createTables(Path folder) throws IOException {
    Files.writeString(
        folder.resolve("pulls.yaml"),
        """
        source: github
        key: [author]
        columns:
          author: {path: pull_request.user.id, type: Int64}
          login: {path: pull_request.user.login, type: String}
        """);
    Files.writeString(
        folder.resolve("authors.yaml"), "{from: pulls, window: 1h, columns: {n: uniq(login)}}");
    assertThat(new UserTableMigrator(writer(), line -> {}).apply(folder, "")).isTrue();
    TableUpdater updater = new TableUpdater(writer(), Runnable::run, Runnable::run);
    updater.poll();
    return updater;
  }

  private void report(TableUpdater updater, TableWatermark watermark) {
    progress.clear();
    for (TableProgress table : updater.progress()) {
      progress.add(new TableProgress(table.id(), watermark, 0, 0, "", MissingValues.NONE));
    }
  }

  private AuditReport auditFromTheStart() throws InterruptedException {
    run("TRUNCATE TABLE audits");
    return auditAsNewWorker(100);
  }

  private AuditReport auditAsNewWorker(int maxRecords) throws InterruptedException {
    try (ContinuousAudit audit = newWorker(maxRecords)) {
      Optional<AuditReport> first = audit.poll(); // only a repeated difference is stored
      return first.isPresent() ? first.get() : audit.poll().orElseThrow();
    }
  }

  private ContinuousAudit newWorker(int maxRecords) {
    return new ContinuousAudit(
        connections(STACK.clickHouse().httpUrl()).with(writer()),
        job,
        Optional.empty(),
        () -> progress,
        Duration.ZERO,
        maxRecords,
        new FakeSleeper());
  }
}
