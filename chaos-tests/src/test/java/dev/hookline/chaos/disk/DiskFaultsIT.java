package dev.hookline.chaos.disk;

import static dev.hookline.standalone.system.RunningStack.TIMEOUT;
import static dev.hookline.standalone.system.RunningStack.await;
import static dev.hookline.standalone.system.RunningStack.execute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.Checkers;
import dev.hookline.chaos.checker.DrainedInTime;
import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.stack.StackPlan;
import dev.hookline.chaos.tables.Ledger;
import dev.hookline.chaos.tables.MergeBlocker;
import dev.hookline.chaos.tables.TablesReader;
import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.cli.CommandRun;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.outbox.OutboxEvents;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.supervisor.FullDiskGuard;
import dev.hookline.standalone.system.RunningStack;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.HistoryLog;
import dev.hookline.standalone.traffic.Sender;
import dev.hookline.standalone.traffic.Traffic;
import dev.hookline.status.Completeness;
import dev.hookline.status.RecoveryState;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fills the disk of the stack of {@code hookline up}, and cuts its power, with the chaos suite's
 * sender and checkers. The tests share a stack, because each start costs half a minute. With {@code
 * HOOKLINE_SYNC=false} in the environment, the power cut loses events.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DiskFaultsIT {
  private static final String PERSON = "edsger";
  private static final double DELIVERIES_PER_SECOND = 10;

  /** The maximum number of deliveries that wait while the stack is down. */
  private static final int MAX_PENDING_DELIVERIES = 100;

  private final List<ProcessHandle> commands = new ArrayList<>();
  private Path work;
  private LoopDisk disk;
  private Path home;
  private HistoryLog history;
  private RunningStack stack;
  private Traffic traffic;
  private long seed;

  @BeforeAll
  void install(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
    work = directory;
    disk = new LoopDisk(work);
    home = Files.createDirectories(disk.root.resolve("home"));
    history = new HistoryLog(work.resolve("history.jsonl"));
    execute(home, "cp", "-r", Checkout.root() + "/conf", ".");
    String demo = Files.readString(home.resolve("conf/demo.yaml"));
    StringBuilder settings = new StringBuilder(demo.substring(0, demo.indexOf("demo: true")));
    settings.append("organisations:\n");
    for (String org : ChaosWorkload.ORGS) {
      settings.append("  " + org + ":\n    secrets:\n");
      for (String source : ChaosWorkload.SOURCES) {
        settings.append("      " + source + ": [" + StackPlan.secret(org, source) + "]\n");
      }
    }
    Files.writeString(home.resolve("conf/gateway.yaml"), settings);
    execute(home, "sync", "--file-system", ".");
    start(Optional.empty());
    Ledger.create(writer());
  }

  @AfterAll
  @SuppressWarnings("try") // the resources are only there to be closed
  void stop() {
    try (LoopDisk mounted = disk;
        HistoryLog log = history;
        RunningStack running = stack;
        Traffic sending = traffic) {
      if (running != null) {
        // Copy the logs off the disk, so that they are available if the test has failed.
        execute(home, "cp", "-r", "logs", work.toString());
      }
    }
  }

  /** Runs first, while merges are still enabled, because a full disk can break them. */
  @Test
  @Order(1)
  @Thorough
  void everythingRunsAgainOnceThereIsSpace() throws Throwable {
    startTraffic();
    awaitMoreEvents(30);
    sendABatchThroughTheOutbox();
    List<ProcessHandle> mustEnd =
        Stream.of("kafka", "clickhouse", "flink-jobmanager", "flink-tm-1")
            .map(stack::process)
            .toList();

    // The servers free some space by themselves, so the disk is filled again and again.
    await("Kafka, ClickHouse and Flink to be stopped")
        .pollInterval(Duration.ofMillis(50))
        .until(
            () -> {
              disk.fill();
              return mustEnd.stream().noneMatch(ProcessHandle::isAlive);
            });
    assertThat(new FullDiskGuard(disk.root).mustStayStopped("kafka"))
        .as("a start could empty its segments")
        .isTrue();
    CommandRun whileFull = stack.run("up");
    assertThat(whileFull.exitCode()).as("%s", whileFull).isEqualTo(ExitCode.CHECK_FAILED);
    assertThat(whileFull.err()).contains("kafka", "clickhouse", "is full");
    assertThat(stack.run("status").out()).contains("is full");

    disk.empty();

    await("every process to answer")
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> runOnce("up"));
    awaitMoreEvents(10);
    drain();
    assertExact();
  }

  @Test
  @Order(2)
  void aPowerCutLosesNoAcknowledgedEvent() throws Exception {
    cutDuringDeliveries();
  }

  @Test
  @Order(3)
  @Thorough
  void aCommandThatAPowerCutInterruptsCanRunAgain() throws Exception {
    try {
      cutDuringDeliveries();
      cutDuringRecover();
      cutDuringRebuildAndErase();
    } finally {
      commands.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private void cutDuringDeliveries() throws Exception {
    MergeBlocker.apply(writer());
    startTraffic();
    awaitMoreEvents(50);
    runOnce("backup");
    awaitMoreEvents(20);

    cutPower(/* partlyWrittenBack= */ false);
    start(Optional.empty());

    drain();
    assertExact();
  }

  /**
   * Cuts the power while {@code recover} restores the backup that was made just before the first
   * power cut.
   */
  private void cutDuringRecover() throws Exception {
    MigrationSettings admin = stack.installation.migration();
    new ClickHouseClient(admin.endpoint(), admin.user(), admin.password(), "system")
        .execute(Sql.of("DROP DATABASE hookline SYNC"));
    startTraffic();
    String[] recover = {"recover", "--backup", "latest", "--yes"};
    // Until the recovery stops it, the job writes newer rows.
    freezeWhen("SELECT count() FROM normalized_events WHERE kafka_offset = 0", recover);

    cutPower(/* partlyWrittenBack= */ true);
    start(RecoveryState.UNFINISHED.problem());
    runOnce(recover);

    drain();
    Ledger.refill(writer()); // a backup does not copy all tables at the same instant
    assertExact();
  }

  private void cutDuringRebuildAndErase() throws Exception {
    String events = "SELECT concat(org, source, event_id) FROM v_events ORDER BY ALL";
    List<String> eventsBefore = stack.rows(events);
    String mentions =
        "SELECT count() FROM normalized_events WHERE payload ILIKE '%" + PERSON + "%'";
    long mentionsBefore = number(mentions);
    assertThat(mentionsBefore).isPositive();
    writer().execute(Sql.of("TRUNCATE TABLE pull_requests"));
    freezeWhen("SELECT count() FROM pull_requests", "rebuild");
    String[] erase = {"erase", PERSON, "--everywhere", PERSON, "--yes"};
    freezeWhen("SELECT %d - (%s)".formatted(mentionsBefore, mentions), erase);

    cutPower(/* partlyWrittenBack= */ true);
    start(Optional.empty());
    runOnce("rebuild");
    runOnce(erase);

    stack.audit();
    assertThat(stack.rows(events)).isEqualTo(eventsBefore);
    assertThat(number(mentions)).isZero();
  }

  /** Starts a command, and freezes it as soon as the query's count is positive. */
  private void freezeWhen(String count, String... arguments) {
    ChildProcess command = stack.launch(arguments);
    ProcessHandle process = ProcessHandle.of(command.pid()).orElseThrow();
    commands.add(process);
    await(arguments[0] + " to write")
        .pollInterval(Duration.ofMillis(20))
        .ignoreExceptionsInstanceOf(HooklineException.class) // the table does not exist yet
        .until(() -> !command.isAlive() || number(count) > 0);
    disk.freeze(List.of(process));
    assertThat(command.isAlive()).as(command.logTail()).isTrue();
  }

  /** Runs {@code hookline up}, and expects it to report this problem to the operator. */
  private void start(Optional<Completeness> problem) {
    stack = RunningStack.start(home, Map.of());
    assertThat(RecoveryState.read(stack.installation.auditor()).problem()).isEqualTo(problem);
  }

  private void startTraffic() {
    traffic =
        new Traffic(
            new Sender(List.of(stack.installation.gateway()), history),
            new ChaosWorkload(++seed, Clock.systemUTC(), StackPlan::secret),
            Integer.MAX_VALUE,
            DELIVERIES_PER_SECOND,
            MAX_PENDING_DELIVERIES);
    traffic.start();
  }

  private void awaitMoreEvents(int count) {
    String events = "SELECT count() FROM v_events";
    long expected = number(events) + count;
    await(count + " more events").until(() -> number(events) >= expected);
  }

  private void sendABatchThroughTheOutbox() throws Throwable {
    stack.whileKafkaIsPaused(
        () -> {
          List<DeliverySpec> earlier = history.history().specs();
          await("a batch in the outbox").until(() -> acknowledgedElementsBut(earlier) >= 10);
        });
  }

  private long acknowledgedElementsBut(List<DeliverySpec> excluded) {
    Set<String> identities = history.history().acknowledged();
    excluded.forEach(spec -> identities.remove(spec.identity()));
    return identities.stream().filter(id -> id.contains(ChaosWorkload.BATCH_SOURCE)).count();
  }

  /** Ends the traffic, and waits until the audit has found every record in ClickHouse. */
  private void drain() throws InterruptedException, IOException {
    traffic.stop();
    traffic.awaitResponses(TIMEOUT);
    traffic.close();
    assertThat(DrainedInTime.neverAccepted(history.history())).isEmpty();
    try (OutboxDatabase outbox = new OutboxDatabase(stack.installation.outbox())) {
      await("the outbox to drain").until(() -> !OutboxEvents.mayExist(outbox));
    }
    stack.audit();
  }

  /**
   * Runs the checkers on ClickHouse and the senders' history. The object tables are left out,
   * because the audit has already compared them.
   */
  private void assertExact() {
    Observations observed = new Observations(history.history(), new TablesReader(writer()).read());
    assertThat(Checkers.check(observed)).isEmpty();
  }

  /** Runs a command that must succeed at its first attempt. */
  private void runOnce(String... arguments) {
    CommandRun run = stack.run(arguments);
    assertThat(run.exitCode()).as("%s", run).isZero();
  }

  private ClickHouseClient writer() {
    return stack.installation.requireWriter();
  }

  private long number(String sql) {
    return Long.parseLong(writer().text(sql, "TSV").strip());
  }

  private void cutPower(boolean partlyWrittenBack) throws IOException {
    commands.add(stack.supervisor());
    disk.cutPower(commands, partlyWrittenBack);
    commands.clear();
  }
}
