package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.application.AuditCheck;
import dev.hookline.audit.FakeSleeper;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.progress.WaitBudget;
import dev.hookline.contract.EventIdentity;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the comparison with a real fact store in place of the worker, which runs whenever the
 * comparison waits.
 */
class FactComparisonIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static ClickHouseClient writer;
  private static ClickHouseClient analyst;
  private static int reports;

  @BeforeAll
  static void migrate() {
    MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
    writer = database.writer();
    analyst = database.analyst();
    deploy();
    deploy();
  }

  @BeforeEach
  void computeTheFacts() {
    FactStore.updateAll(writer);
  }

  @Test
  void aWrongAMissingAndASurplusFactAreFound() throws Exception {
    String copy =
        "INSERT INTO fact_deployments SELECT * REPLACE (%s, version + 1 AS version)"
            + " FROM (SELECT * FROM fact_deployments FINAL ORDER BY row_id %s LIMIT 1)";
    run(copy.formatted("'planted' AS url", "ASC"));
    assertThat(compare(FactComparisonIT::onlyReportProgress).differing().value()).isEqualTo(1);

    run(copy.formatted("1 AS is_deleted", "DESC"));
    assertThat(compare(FactComparisonIT::onlyReportProgress).differing().value()).isEqualTo(2);

    run(copy.formatted("42 AS row_id", "ASC"));
    AuditCheck.Result result = compare(FactComparisonIT::onlyReportProgress);
    assertThat(result.differing().value()).isEqualTo(3);
    assertThat(result.unverified().value()).isZero();
    assertThat(result.examples()).singleElement().asString().contains("fact_deployments: 3");
  }

  @Test
  void eventsThatArriveAfterEachUpdateAreNoFinding() throws Exception {
    deploy();
    AuditCheck.Result result =
        compare(
            () -> {
              FactStore.updateAll(writer);
              deploy();
            });

    assertThat(result.unsettled()).isEmpty();
    assertThat(result.differing().value()).isZero();
    assertThat(result.unverified().value()).isOne();
  }

  @Test
  void correctFactsNeedNoWaitForAnIdleWorker() throws Exception {
    AtomicInteger polls = new AtomicInteger();

    AuditCheck.Result result = compare(polls::incrementAndGet);

    assertThat(result).isEqualTo(FactComparison.unverified(0));
    assertThat(polls).hasValue(0);
  }

  @Test
  void factsThatLackAnEventAreComparedAgainAfterTheWait() throws Exception {
    deploy();

    assertThat(compare(FactComparisonIT::onlyReportProgress).differing().value()).isPositive();
    assertThat(compare(() -> FactStore.updateAll(writer))).isEqualTo(FactComparison.unverified(0));
  }

  @Test
  void aWorkerThatIsBehindIsAwaitedEvenIfTheFactsAreCorrect() throws Exception {
    run("TRUNCATE TABLE fact_progress");
    run("INSERT INTO fact_progress (current_at) SELECT now64(3) - INTERVAL 1 MINUTE");

    assertThat(compare(() -> {}).unsettled()).isPresent();
  }

  @Test
  void withoutAWorkerItDoesNotSettle() throws Exception {
    deploy();
    assertThat(compare(() -> {}).unsettled().orElseThrow())
        .contains("waiting for the facts, which are ", " s behind", FactProgress.ADVICE);
  }

  @Test
  void allWaitsShareOneDeadline() throws Exception {
    deploy();
    // Each of the three waits takes 3 s, which on its own would be within the timeout.
    AtomicInteger polls = new AtomicInteger();
    AuditCheck.Result result =
        compare(
            () -> {
              if (polls.incrementAndGet() % 6 == 0) {
                FactStore.updateAll(writer);
                deploy();
              }
            });

    assertThat(result.unsettled()).isPresent();
    assertThat(polls).as("two polls a second").hasValue(10);
  }

  @Test
  void theProgressNamesAFailedScope() {
    run(
        "INSERT INTO fact_scopes SELECT org, scope, 'failed', 'a bug', version + 1, writer, checksum"
            + " FROM fact_scopes FINAL LIMIT 1");
    FactProgress.Reading reading = new FactProgress(analyst).read();

    assertThat(reading.failures().get(0).scopes()).isEqualTo(1);
    assertThat(reading.failures().get(0).line()).contains("in acme", "a bug");
    assertThat(reading.of("other").failures()).isEmpty();
  }

  private static AuditCheck.Result compare(Runnable worker) throws InterruptedException {
    FakeSleeper clock = new FakeSleeper();
    Sleeper sleeper =
        new Sleeper() {
          @Override
          public long nanoTime() {
            return clock.nanoTime();
          }

          @Override
          public void sleep(Duration duration) {
            worker.run();
            clock.sleep(duration);
          }
        };
    Instant now = new FactProgress(analyst).read().now();
    return new FactCheck()
        .run(new AuditCheck.Request(analyst, now, new WaitBudget(TIMEOUT, sleeper), 0, step -> {}));
  }

  /** Acts as a worker that considers the facts correct, and so only advances the watermark. */
  private static void onlyReportProgress() {
    run("INSERT INTO fact_progress (current_at) SELECT now64(3)");
  }

  private static void deploy() {
    String id = "deployment-" + ++reports;
    String body = "{\"id\": \"%s\", \"service\": \"shop\"}".formatted(id);
    new EventLoader(writer)
        .add(new EventIdentity("acme", "api", id), "deployment", body, Instant.now())
        .flush();
  }

  private static void run(String sql) {
    writer.text(sql, "TSV");
  }
}
