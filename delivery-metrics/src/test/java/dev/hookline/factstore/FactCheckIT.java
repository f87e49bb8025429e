package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.application.Application;
import dev.hookline.audit.AuditLog;
import dev.hookline.audit.AuditReport;
import dev.hookline.audit.AuditedLog;
import dev.hookline.audit.ContinuousAudit;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.testsupport.junit.Thorough;
import dev.hookline.worker.Worker;
import dev.hookline.worker.WorkerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the audits with their check of the facts. No worker runs, so the facts are behind at first.
 */
class FactCheckIT extends AuditedLog {

  private static final String SURPLUS_FACT =
      "INSERT INTO fact_teams (org, scope, row_id, version) VALUES ('acme', 'teams', 1, 1)";

  private final FactStore store = new FactStore(writer());

  @Test
  void theVerdictOnTheEventsComesWhileTheFactsAreStuck() throws Exception {
    AuditReport report =
        auditWithFacts(
            TIMEOUT,
            events -> {
              assertThat(events.passed()).isTrue();
              assertThat(new FactProgress(writer()).read().hasFacts()).isFalse();
              computeTheFacts();
            });

    assertThat(report.passed()).isTrue();
    assertThat(report.toJson().toString())
        .endsWith(
            "'unverified_objects':0,'fact_difference':0,'unverified_scopes':0,'examples':[]}"
                .replace('\'', '"'));
  }

  @Test
  void factsThatStayStuckFailTheAuditAfterTheEventsHavePassed() throws Exception {
    List<AuditReport> events = new ArrayList<>();
    AuditReport report = auditWithFacts(Duration.ofSeconds(15), events::add);

    assertThat(events).singleElement().matches(AuditReport::passed);
    assertThat(report.settled()).isFalse();
    assertThat(report.examples())
        .extracting(AuditReport.Example::detail)
        .containsExactly(
            "no, all waits together exceeded 15 s, waiting for the first facts. "
                + FactProgress.ADVICE,
            "the facts were not checked, and all other counts are final");
  }

  @Test
  void aSurplusFactFailsTheAudit() throws Exception {
    computeTheFacts();
    run(SURPLUS_FACT);
    AuditReport report = auditWithFacts(TIMEOUT, events -> {});

    assertThat(report.failedFields()).containsExactly("fact_difference");
    assertThat(report.examples().get(0).detail()).contains("fact_teams: 1, of teams in acme");
    assertThat(AuditLog.add(Optional.of(writer()), report)).isEmpty();
    assertThat(writer().text("SELECT ok, fact_difference FROM v_audits", "TSV"))
        .isEqualTo("false\t1\n");
  }

  @Test
  void theContinuousAuditStoresADifferenceOfTheFactsWhenItRepeats() throws Exception {
    computeTheFacts();
    run(SURPLUS_FACT);

    try (ContinuousAudit audit =
        continuousAudit(
            writer(), Optional.of(new SampledFactCheck(store)), Duration.ofDays(1), 100)) {
      assertThat(audit.poll()).isEmpty();
      assertThat(audit.poll().orElseThrow().failedFields()).containsExactly("fact_difference");
    }
  }

  @Test
  @Thorough
  @SuppressWarnings("try")
  void theWorkersContinuousAuditChecksTheFacts(@TempDir Path directory) throws Exception {
    String settings =
        """
        listen: 127.0.0.1:%d
        kafka: {bootstrapServers: "%s"}
        flink: %s
        clickhouse: {url: "%s", database: %s, analystPassword: "%s", writerPassword: "%s"}
        audit: {interval: 10s}
        """
            .formatted(
                LoopbackPort.free(),
                STACK.kafka().bootstrapServers(),
                flinkAddress(),
                STACK.clickHouse().httpUrl(),
                database.name(),
                STACK.clickHouse().analystPassword(),
                STACK.clickHouse().writerPassword());
    Path file = Files.writeString(directory.resolve("worker.yaml"), settings);
    run("INSERT INTO issues (org, source, repo_id, id) VALUES ('acme', 'github', 7, 1)");
    commit(0, 0); // leaves nothing to audit until the wrong fact is there

    try (Worker worker = new Worker(WorkerConfig.load(file, Map.of()), Map.of())) {
      // The row needs the worker's own id, because it repairs another writer's rows at once.
      String ownId = "SELECT writer FROM fact_issues";
      Awaitility.await().atMost(TIMEOUT).until(() -> !database.lines(ownId).isEmpty());
      run(
          "INSERT INTO fact_teams (org, scope, row_id, version, writer) VALUES ('acme', 'teams', 1, 1, %s)"
              .formatted(database.lines(ownId).get(0)));
      commit(5, 2);

      String differences = "SELECT fact_difference FROM v_audits WHERE accepted > 0 LIMIT 1";
      Awaitility.await().atMost(TIMEOUT).until(() -> !database.lines(differences).isEmpty());
      assertThat(database.lines(differences)).containsExactly("1");
    }
  }

  private static AuditReport auditWithFacts(Duration timeout, Consumer<AuditReport> beforeCheck)
      throws InterruptedException {
    return audit(Application.load().auditCheck(), Optional.empty(), timeout, beforeCheck);
  }

  private void computeTheFacts() {
    store.catchUp();
    // The view stands in for a worker that keeps publishing its progress.
    run("RENAME TABLE fact_progress TO stored_progress");
    run(
        "CREATE VIEW fact_progress AS SELECT '' AS org, subtractMilliseconds(now64(3), 50) AS current_at");
  }

  @AfterEach
  void restoreTheProgress() {
    if (writer().text("EXISTS TABLE stored_progress", "TSV").strip().equals("1")) {
      run("DROP VIEW fact_progress");
      run("RENAME TABLE stored_progress TO fact_progress");
    }
  }
}
