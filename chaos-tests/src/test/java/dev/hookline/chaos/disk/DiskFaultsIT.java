package dev.hookline.chaos.disk;

import static dev.hookline.chaos.stack.RunningStack.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.tables.Ledger;
import dev.hookline.chaos.tables.MergeBlocker;
import dev.hookline.cli.CommandRun;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.supervisor.FullDiskGuard;
import dev.hookline.status.RecoveryState;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fills the disk of the stack of {@code hookline up}, and cuts its power. The tests share a stack,
 * because each start costs half a minute. With {@code HOOKLINE_SYNC=false} in the environment, the
 * power cut loses events.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DiskFaultsIT {
  private static final String PERSON = "edsger";

  private static StackUnderTraffic stack;
  private final List<ProcessHandle> commands = new ArrayList<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path work;

  @BeforeAll
  static void start() throws IOException {
    stack = new StackUnderTraffic(work);
    stack.start("");
    Ledger.create(stack.writer());
  }

  @AfterAll
  static void stop() {
    if (stack != null) {
      stack.close();
    }
  }

  /** Runs first, while merges are still enabled, because a full disk can break them. */
  @Test
  @Order(1)
  void everythingRunsAgainOnceThereIsSpace() throws Exception {
    stack.startTraffic();
    stack.awaitMoreEvents(30);
    stack.sendABatchThroughTheOutbox();
    List<ProcessHandle> mustEnd =
        stack.up.home.state().orElseThrow().processes().stream()
            .filter(process -> process.name().matches("kafka|clickhouse|flink-.*"))
            .map(process -> ProcessHandle.of(process.pid()).orElseThrow())
            .toList();

    // The servers free some space by themselves, so the disk is filled again and again.
    await("Kafka, ClickHouse and Flink to be stopped")
        .until(
            () -> {
              stack.disk.fill();
              return mustEnd.stream().noneMatch(ProcessHandle::isAlive);
            });
    assertThat(new FullDiskGuard(stack.disk.root).mustStayStopped("kafka"))
        .as("a start could empty its segments")
        .isTrue();
    CommandRun whileFull = stack.up.run("up");
    assertThat(whileFull.exitCode()).as("%s", whileFull).isEqualTo(ExitCode.CHECK_FAILED);
    assertThat(whileFull.err()).contains("kafka", "clickhouse", "is full");
    assertThat(stack.up.run("status").out()).contains("is full");

    stack.disk.empty();

    await("every process to answer")
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> stack.run("up"));
    stack.awaitMoreEvents(10);
    stack.drain();
    stack.assertExact();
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
    MergeBlocker.apply(stack.writer());
    stack.startTraffic();
    stack.awaitMoreEvents(50);
    stack.run("backup");
    stack.awaitMoreEvents(20);

    cutPower(/* partlyWrittenBack= */ false);
    stack.start("");

    stack.drain();
    stack.assertExact();
  }

  /**
   * Cuts the power while {@code recover} restores the backup that was made just before the first
   * power cut.
   */
  private void cutDuringRecover() throws Exception {
    MigrationSettings admin = stack.up.installation.migration();
    new ClickHouseClient(admin.endpoint(), admin.user(), admin.password(), "system")
        .execute(Sql.of("DROP DATABASE hookline SYNC"));
    stack.startTraffic();
    String[] recover = {"recover", "--backup", "latest", "--yes"};
    // Until the recovery stops it, the job writes newer rows.
    freezeWhen("SELECT count() FROM normalized_events WHERE kafka_offset = 0", recover);

    cutPower(/* partlyWrittenBack= */ true);
    stack.start(RecoveryState.UNFINISHED.problem().orElseThrow().reason());
    stack.run(recover);

    stack.drain();
    Ledger.refill(stack.writer()); // a backup does not copy all tables at the same instant
    stack.assertExact();
  }

  private void cutDuringRebuildAndErase() throws Exception {
    String events = "SELECT concat(org, source, event_id) FROM v_events ORDER BY ALL";
    List<String> eventsBefore = stack.up.rows(events);
    String mentions =
        "SELECT count() FROM normalized_events WHERE payload ILIKE '%" + PERSON + "%'";
    long mentionsBefore = number(mentions);
    assertThat(mentionsBefore).isPositive();
    stack.writer().execute(Sql.of("TRUNCATE TABLE pull_requests"));
    freezeWhen("SELECT count() FROM pull_requests", "rebuild");
    String[] erase = {"erase", PERSON, "--everywhere", PERSON, "--yes"};
    freezeWhen("SELECT %d - (%s)".formatted(mentionsBefore, mentions), erase);

    cutPower(/* partlyWrittenBack= */ true);
    stack.start("");
    stack.run("rebuild");
    stack.run(erase);

    stack.up.audit();
    assertThat(stack.up.rows(events)).isEqualTo(eventsBefore);
    assertThat(number(mentions)).isZero();
  }

  /** Starts a command, and freezes it as soon as the query's count is positive. */
  private void freezeWhen(String count, String... arguments) {
    ChildProcess command =
        ChildProcess.builder(arguments[0], CommandRun.commandLine(arguments))
            .environment(Map.of("HOOKLINE_HOME", stack.up.home.directory().toString()))
            .log(work.resolve(arguments[0] + ".log"))
            .start();
    ProcessHandle process = ProcessHandle.of(command.pid()).orElseThrow();
    commands.add(process);
    await(arguments[0] + " to write")
        .pollInterval(Duration.ofMillis(20))
        .ignoreExceptionsInstanceOf(HooklineException.class) // the table does not exist yet
        .until(() -> !command.isAlive() || number(count) > 0);
    stack.disk.freeze(List.of(process));
    assertThat(command.isAlive()).as(command.logTail()).isTrue();
  }

  private long number(String sql) {
    return Long.parseLong(stack.writer().text(sql, "TSV").strip());
  }

  private void cutPower(boolean partlyWrittenBack) throws IOException {
    commands.add(stack.up.supervisor());
    stack.disk.cutPower(commands, partlyWrittenBack);
    commands.clear();
  }
}
