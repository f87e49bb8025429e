package dev.hookline.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.application.ApplicationProgress;
import dev.hookline.clients.flink.FlinkClient.Subtask;
import dev.hookline.contract.RecordLoss;
import dev.hookline.status.Observation.CompleteUntil;
import dev.hookline.status.Observation.ComponentHealth;
import dev.hookline.status.Observation.JobState;
import dev.hookline.status.Observation.Measurement;
import dev.hookline.status.Observation.Progress;
import dev.hookline.tables.MissingValues;
import dev.hookline.tables.TableState;
import dev.hookline.tables.Watermark;
import dev.hookline.testsupport.junit.StubServer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompletenessTest {
  private static final Instant NOW = Instant.parse("2026-03-02T14:00:21.123Z");

  private Status status =
      new Status(
          List.of(
              new Measurement(Figure.AUDIT_OK, true),
              new Measurement(Figure.COMPLETE_AGE_SECONDS, 100),
              new Measurement(Figure.AUDIT_AGE_SECONDS, 90),
              new Measurement(Figure.CHECKPOINT_AGE_SECONDS, 1),
              new Measurement(Figure.LAG_RECORDS, 0),
              new Measurement(Figure.OUTBOX_EVENTS, 0)));

  @BeforeEach
  void everythingIsUp() {
    Stream.of(Component.values())
        .forEach(component -> add(new ComponentHealth(component, Health.UP)));
  }

  private void add(Observation observation) {
    status = status.with(List.of(observation));
  }

  /** Sets a figure, or removes it if the value is null. */
  private void set(Figure figure, Double value) {
    status =
        new Status(
            status
                .all(Observation.class)
                .filter(found -> !(found instanceof Measurement old && old.figure() == figure))
                .toList());
    if (value != null) {
      add(new Measurement(figure, value));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "REDIS, All accepted events counted",
    "WORKER, All accepted events counted",
    "GATEWAY, Not receiving",
    "ADMIN, Not receiving",
    "KAFKA, Data is behind",
    "JOB, Data is behind",
    "CLICKHOUSE, ClickHouse is down"
  })
  void completeDataNeedsEveryComponentThatAnEventPassesThrough(Component component, String title) {
    add(new ComponentHealth(component, Health.down("killed")));

    assertThat(Completeness.of(status).title()).isEqualTo(title);
    assertThat(status.metrics())
        .contains("hookline_pipeline_up{component=\"" + component.label() + "\"} 0.0\n");
  }

  @ParameterizedTest
  @CsvSource({"GATEWAY, gateway", "ADMIN, gateway", "JOB, JobManager", "CLICKHOUSE, ClickHouse"})
  void aSlowComponentIsNamedAndNeitherCalledDownNorHealthy(Component component, String name) {
    add(new ComponentHealth(component, Health.unknown("timed out")));

    assertThat(Completeness.of(status).title()).isEqualTo("Status unknown");
    assertThat(Completeness.of(status).reason()).contains(name);
    assertThat(status.isHealthy()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "AUDIT_OK, 0, Audit failed",
    "JOB_BLOCKED, 1, The job is blocked",
    "SKIPPED_BLOCKS, 1, Rows are missing",
    "AUDIT_LOST, 37, Events are missing",
    "AUDIT_GAP, 1, Some events were never audited",
    "COMPLETE_AGE_SECONDS, , No recent audit",
    "COMPLETE_AGE_SECONDS, 1201, No recent audit",
    "RUNNING_SECONDS, 29, Data is behind",
    "FUTURE_EVENTS, 2, 'Accepted events counted, 2 dated in the future'",
    "TOO_LARGE, 2, All accepted events counted",
    "REJECTED, 3, 'Accepted events counted, 3 rejected'",
    "CONFLICTS, 1, 'Accepted events counted, 1 conflict'",
    "OUTBOX_EVENTS, 1, Data is behind",
    "OUTBOX_EVENTS, , Data is behind",
    "MISSING, 1, Data is behind",
    "LAG_RECORDS, 1001, Data is behind",
    "CHECKPOINT_AGE_SECONDS, 60, Data is behind",
    "CHECKPOINT_AGE_SECONDS, , Data is behind"
  })
  void completeDataNeedsAPassedAuditAndAJobThatKeepsUp(Figure figure, Double value, String title) {
    set(figure, value);

    assertThat(Completeness.of(status).title()).isEqualTo(title);
  }

  @ParameterizedTest
  @CsvSource({"AUDIT_LOST, 37, false", "AUDIT_OK, 0, false", "LAG_RECORDS, 1001, true"})
  void dataThatIsWrongIsUnhealthyThoughEverythingIsUp(
      Figure figure, double value, boolean healthy) {
    set(figure, value);

    assertThat(status.isHealthy()).isEqualTo(healthy);
  }

  @ParameterizedTest
  @CsvSource({"59, 600, true", "60, 5, false", ", 59, true", ", 60, false"})
  void aRunningJobWithoutCheckpointsIsAProblemThatNamesItsTaskManagers(
      Double checkpointAge, double uptime, boolean healthy) {
    set(Figure.CHECKPOINT_AGE_SECONDS, checkpointAge);
    set(Figure.RUNNING_SECONDS, uptime);

    status =
        status.with(
            JobProbe.checkStall(
                status,
                () ->
                    List.of(new Subtask(1, "RUNNING", "tm-2"), new Subtask(0, "RUNNING", "tm-1"))));

    assertThat(status.isHealthy()).isEqualTo(healthy);
    assertThat(status.problems())
        .hasSize(healthy ? 0 : 1)
        .allMatch(line -> line.contains("no checkpoint") && line.contains("(tm-1, tm-2)"));
  }

  @ParameterizedTest
  @CsvSource({"'', All accepted events counted", "Stalled., Data is behind", ", Status unknown"})
  void completeDataNeedsTheWorkersWordThatNoEventWaits(String delay, String title)
      throws Exception {
    try (StubServer worker = new StubServer().stub("/readyz", "ok").stub("/tasks", "[]")) {
      Optional.ofNullable(delay).ifPresent(text -> worker.stub("/delay", text));
      status = status.with(new WorkerProbe(worker.base()).read(status));
    }
    assertThat(Completeness.of(status).title()).isEqualTo(title);
  }

  @ParameterizedTest
  @CsvSource({"49, All accepted events counted", "50, Data is behind", ", Status unknown"})
  void withoutAWorkerOneOldRecordIsBehind(Double seconds, String title) {
    add(new Measurement(Figure.LAG_RECORDS, 1));
    set(Figure.LAG_SECONDS, seconds);

    status = status.with(DelayProbe.useLag(status));

    assertThat(Completeness.of(status).title()).isEqualTo(title);
  }

  @ParameterizedTest
  @CsvSource({"59, true", "60, false"})
  void aStalledPartitionFailsUnlessTheJobHasJustStarted(double uptime, boolean healthy)
      throws Exception {
    set(Figure.RUNNING_SECONDS, uptime);
    try (StubServer worker = new StubServer().stub("/stalled-partitions", "2\n5")) {
      status = status.with(PartitionProbe.askWorker(worker.base(), status));
    }

    assertThat(status.isHealthy()).isEqualTo(healthy);
    assertThat(status.problems())
        .hasSize(healthy ? 0 : 1)
        .allMatch(line -> line.contains("partitions [2, 5]") && line.contains("restart"));
  }

  @Test
  void aBlockedJobNamesItsTaskManager() {
    add(new Measurement(Figure.JOB_BLOCKED, true));
    add(new JobState("BLOCKED", "tm-2"));

    assertThat(Completeness.of(status).reason()).contains("from the TaskManager tm-2.");
  }

  @Test
  void deletedEventsAreNotJustBehind() {
    add(
        new ComponentHealth(
            Component.JOB, Health.notReady(RecordLoss.UNREAD_RECORDS_DELETED.tag("3 records"))));

    assertThat(Completeness.of(status).title()).isEqualTo("Unread events were lost");

    add(new Measurement(Figure.UNREAD_EXPIRY_TIMESTAMP_SECONDS, NOW.getEpochSecond()));
    assertThat(Completeness.of(status).title())
        .as("while the remaining events are about to expire")
        .isEqualTo("Unread events were lost");
    assertThat(Completeness.of(status).reason()).contains("recover", "2026-03-02T14:00:00Z");
  }

  @Test
  void aJobThatHasLostItsRecordsDoesNotComeBackByItself() {
    String cause = RecordLoss.READ_RECORDS_LOST.tag("the topic was recreated");
    add(new ComponentHealth(Component.JOB, Health.notReady("the job is RESTARTING: " + cause)));

    assertThat(Completeness.of(status).title()).isEqualTo("Kafka has lost data");
  }

  @ParameterizedTest
  @CsvSource({"AUDIT_OK, 0, 'hookline audit'", "AUDIT_LOST, 37, 'hookline recover'"})
  void wrongDataIsAProblemWithAWayOut(Figure figure, double value, String command) {
    assertThat(status.problems()).isEmpty();

    set(figure, value);

    assertThat(status.problems()).singleElement().asString().contains(command);
  }

  @Test
  void saysWhenUnreadEventsExpireAndWhyTheyWait() {
    add(new ComponentHealth(Component.CLICKHOUSE, Health.down("killed")));
    add(new Measurement(Figure.UNREAD_EXPIRY_TIMESTAMP_SECONDS, NOW.getEpochSecond()));

    assertThat(Completeness.of(status).title()).isEqualTo("Unread events will be lost");
    assertThat(Completeness.of(status).reason()).contains("ClickHouse", "2026-03-02T14:00:00Z");
    assertThat(status.metrics()).contains("hookline_pipeline_unread_expiry_timestamp_seconds ");
  }

  @Test
  void completeDataSaysUntilWhen() {
    add(new CompleteUntil(Instant.parse("2026-03-02T14:00:00.123Z")));
    assertThat(Completeness.of(status).until()).isEqualTo("2026-03-02T14:00:00Z");

    set(Figure.AUDIT_LOST, 37.0);
    assertThat(Completeness.of(status).until()).isNull();
    assertThat(Completeness.of(status).reason()).contains("37 events", "'hookline recover'");
  }

  @Test
  void withoutAnApplicationOnlyTheAuditsAndTheJobCount() {
    assertThat(Completeness.of(status).reason()).endsWith("and the job is up to date.");
  }

  @Test
  void theLagOfAnApplicationIsAWarningForItsOrganisation() {
    addApplication(Optional.of("Start it."), Optional.empty());
    assertThat(Completeness.of(status).level()).isEqualTo(Completeness.Level.GOOD);

    add(new ComponentHealth(Component.WORKER, Health.down("killed")));

    assertThat(Completeness.of(status, "busy"))
        .isEqualTo(
            new Completeness(Completeness.Level.WARNING, "Data is behind", "Start it.", null));
    assertThat(Completeness.of(status).title()).isEqualTo("Data is behind");
    assertThat(Completeness.of(status, "quiet").level()).isEqualTo(Completeness.Level.GOOD);
  }

  @Test
  void aFailureOfAnApplicationConcernsOnlyItsOrganisation() {
    addApplication(Optional.empty(), Optional.of(new ApplicationProgress.Failure("it", "A bug.")));

    assertThat(status.isHealthy()).isFalse();
    assertThat(Completeness.of(status).title()).isEqualTo("Some metrics are stale");
    assertThat(Completeness.of(status, "busy").title()).isEqualTo("Some metrics are stale");
    assertThat(Completeness.of(status, "quiet").level()).isEqualTo(Completeness.Level.GOOD);
  }

  @ParameterizedTest
  @CsvSource({
    "99000, '', GOOD",
    "60000, '', WARNING",
    "0, '', WARNING",
    "99000, own.orders failed., BAD"
  })
  void greenCoversTheUsersTables(long until, String failure, Completeness.Level level) {
    Watermark watermark = new Watermark(100_000, Map.of("acme", until));
    TableProbe.evaluate(
            List.of(
                new TableState(
                    "own.orders", "orders", true, watermark, 100_000, failure, MissingValues.NONE)),
            List.of())
        .forEach(this::add);

    assertThat(Completeness.of(status).level()).isEqualTo(level);
    assertThat(Completeness.of(status).reason()).contains("own.orders");
  }

  @Test
  void unfitValuesAreNotGreenAndHideNoOtherVerdict() {
    MissingValues missing = new MissingValues(List.of("cents"), true);
    TableProbe.evaluate(
            List.of(new TableState("own.orders", "orders", false, Watermark.at(1), 1, "", missing)),
            List.of())
        .forEach(this::add);

    assertThat(Completeness.of(status).level()).isEqualTo(Completeness.Level.WARNING);
    assertThat(Completeness.of(status).reason()).contains("own.orders.cents");
    assertThat(status.problems())
        .anyMatch(line -> line.contains("own.orders.cents"))
        .anyMatch(line -> line.startsWith("own.orders: some payloads could not be read"));

    add(new Measurement(Figure.AUDIT_GAP, 1));
    assertThat(Completeness.of(status).title()).isEqualTo("Some events were never audited");
  }

  @Test
  void aRefusedFileFailsTheStatus() {
    TableProbe.evaluate(List.of(), List.of("orders.yaml was not applied.")).forEach(this::add);

    assertThat(status.isHealthy()).isFalse();
    assertThat(Completeness.of(status).reason()).contains("orders.yaml");
  }

  @Test
  void withAnOutboxTheGatewayStillReceivesWithoutKafka() {
    add(new ComponentHealth(Component.KAFKA, Health.down("killed")));
    assertThat(Completeness.of(status).reason()).startsWith("Accepted events wait in the outbox");
  }

  @Test
  void anEventThatHasFailedInTheOutboxIsNotCounted() throws Exception {
    String alerts = "{\"destinations\": [{\"destination\": \"webhook-events\", \"failed\": 1}]}";
    try (StubServer worker = new StubServer().stub("/tasks", "[]").stub("/alerts", alerts)) {
      status = status.with(new WorkerProbe(worker.base()).read(status));
    }
    assertThat(Completeness.of(status).title()).isEqualTo("Events are stuck in the outbox");
    assertThat(status.isHealthy()).isFalse();
    assertThat(status.problems()).anyMatch(text -> text.contains("1 accepted event too large"));
  }

  /** Adds an application that has these problems in each organisation but "quiet". */
  private void addApplication(
      Optional<String> lagWithoutWorker, Optional<ApplicationProgress.Failure> failure) {
    var troubled =
        new ApplicationProgress.Organisation(
            Instant.EPOCH,
            "",
            Optional.empty(),
            Optional.empty(),
            lagWithoutWorker,
            failure,
            List.of(),
            List.of());
    add(
        new Progress(
            new ApplicationProgress(
                Instant.EPOCH,
                org -> org.equals("quiet") ? ApplicationProgress.NONE.of(org) : troubled,
                Map.of(),
                Map.of(),
                Map.of())));
  }
}
