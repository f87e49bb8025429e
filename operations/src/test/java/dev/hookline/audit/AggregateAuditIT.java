package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.tables.MissingValues;
import dev.hookline.tables.TableProgress;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.TableWatermark;
import dev.hookline.tables.UserTableMigrator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AggregateAuditIT extends AuditedLog {
  private final List<TableProgress> progress = new ArrayList<>();

  @Test
  void aWrongStateOrWindowFailsTheContinuousAuditUnlessItIsBeingRebuilt(@TempDir Path folder)
      throws Exception {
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

  private void report(TableUpdater updater, TableWatermark watermark) {
    progress.clear();
    for (TableProgress table : updater.progress()) {
      progress.add(new TableProgress(table.id(), watermark, 0, 0, "", MissingValues.NONE));
    }
  }

  private AuditReport auditFromTheStart() throws InterruptedException {
    run("TRUNCATE TABLE audits");
    try (ContinuousAudit audit =
        new ContinuousAudit(
            connections(STACK.clickHouse().httpUrl()).with(writer()),
            job,
            Optional.empty(),
            () -> progress,
            Duration.ZERO,
            100,
            new FakeSleeper())) {
      Optional<AuditReport> first = audit.poll(); // only a repeated difference is stored
      return first.isPresent() ? first.get() : audit.poll().orElseThrow();
    }
  }
}
