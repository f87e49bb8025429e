package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.kafka.OffsetRanges.Range;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.Connections;
import dev.hookline.status.RecoveryState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TopicRetentionTaskIT extends AuditedLog {
  private static final Duration MONTH = Duration.ofDays(30);

  private final Connections servers = connections(STACK.clickHouse().httpUrl());
  @AutoClose private final WebhookLog log = new WebhookLog(servers.kafka());

  /** It is one test, because deleted records do not come back. */
  @Test
  void deletesOnlyRecordsThatAreBothOldAndStored() throws Exception {
    TopicSetup.apply(servers.kafka(), /* sync= */ false);
    Awaitility.await().atMost(TIMEOUT).until(() -> log.settings().brokerLimits().isEmpty());
    Map<Integer, Range> all = log.now().ranges();

    assertThat(runIn(MONTH)).contains("beyond their retention of 7 d");
    assertThat(log.now().ranges()).as("committed, but not audited").isEqualTo(all);

    passAnAudit();
    assertThat(runIn(Duration.ofDays(6))).isEmpty();
    assertThat(log.now().ranges()).as("stored, but young").isEqualTo(all);

    RecoveryState.UNFINISHED.store(writer());
    runIn(MONTH);
    assertThat(log.now().ranges()).as("during a recovery").isEqualTo(all);
    RecoveryState.RECOVERED.store(writer());

    run("ALTER TABLE audits UPDATE topic_id = 'other' WHERE 1 SETTINGS mutations_sync = 2");
    runIn(MONTH);
    assertThat(log.now().ranges()).as("the audits are of another topic").isEqualTo(all);

    run("TRUNCATE TABLE audits");
    passAnAudit();
    run("TRUNCATE TABLE loss_checks");
    run("INSERT INTO loss_checks (month, lost) VALUES (202405, 1)");
    runIn(MONTH);
    assertThat(log.now().ranges()).as("while a loss is open").isEqualTo(all);
    run("TRUNCATE TABLE loss_checks");

    run("CREATE TABLE old_audits ENGINE = Memory AS SELECT * FROM audits");
    run("TRUNCATE TABLE audits");
    run(
        "INSERT INTO audits SELECT * REPLACE (audited_at - INTERVAL 1 DAY AS audited_at) FROM old_audits");
    run("DROP TABLE old_audits");
    runIn(MONTH);
    assertThat(log.now().ranges()).as("the last audit is a day old").isEqualTo(all);

    passAnAudit();
    for (String finding : List.of("lost", "payload_mismatch")) {
      failAManualAudit("duplicates");
      failAManualAudit(finding);
      runIn(MONTH);
      assertThat(log.now().ranges()).as("after an audit with " + finding).isEqualTo(all);
    }

    // The records are back, but no repair removes a second row with another time. That failure
    // lasts as long as its record.
    failAManualAudit("duplicates");
    commit(1, 0);
    runIn(MONTH);
    assertThat(log.now().ranges())
        .as("the job has gone back to an older state")
        .isEqualTo(Map.of(0, new Range(1, 5), 1, new Range(0, 2)));

    commit(5, 2);
    runIn(Duration.ofDays(7).minusMinutes(30));
    assertThat(log.now().ranges())
        .as("the first two records are an hour older")
        .isEqualTo(Map.of(0, new Range(2, 5), 1, new Range(0, 2)));

    for (int rounds = 0; rounds < 2; rounds++) {
      runIn(MONTH);
      assertThat(log.now().ranges())
          .as("one filler is left in each partition")
          .isEqualTo(Map.of(0, new Range(5, 6), 1, new Range(2, 3)));
      commit(6, 3);
      passAnAudit();
    }
    assertThat(runIn(MONTH)).isEmpty();
  }

  /** Runs a new task with a clock that is ahead, and returns its warning. */
  private String runIn(Duration time) {
    var task =
        new TopicRetentionTask(
            servers.kafka(), servers.clickHouse(), () -> Instant.now().plus(time));
    task.runOnce();
    return task.warning();
  }

  private static void failAManualAudit(String finding) {
    run(
        """
        INSERT INTO audits (audited_at, started_at, settled, accepted, %s)
        SELECT max(audited_at) + toIntervalMillisecond(1) AS time, time, true, 1, 1 FROM audits"""
            .formatted(finding));
  }

  private static void passAnAudit() throws InterruptedException {
    try (ContinuousAudit audit = continuousAudit(writer(), Optional.empty(), Duration.ZERO, 100)) {
      assertThat(audit.poll().orElseThrow().passed()).isTrue();
    }
  }
}
