package dev.hookline.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.flink.FlinkClient.Subtask;
import dev.hookline.contract.RecordLoss;
import dev.hookline.tables.LateEvents;
import dev.hookline.tables.MissingValues;
import dev.hookline.tables.TableState;
import dev.hookline.tables.TableWatermark;
import dev.hookline.tables.UnlistedTypes;
import dev.hookline.testsupport.junit.StubServer;
import dev.hookline.watermark.Stage;
import dev.hookline.watermark.Stage.Kind;
import dev.hookline.watermark.TopicState;
import dev.hookline.watermark.Watermark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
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

  private final Map<Figure, Double> figures =
      new EnumMap<>(
          Map.of(
              Figure.AUDIT_OK, 1.0, Figure.CHECKPOINT_AGE_SECONDS, 1.0, Figure.OUTBOX_EVENTS, 0.0));
  private Status status;

  @BeforeEach
  void everythingIsUp() {
    status = new Status();
    figures.forEach(status::set);
    Stream.of(Component.values()).forEach(component -> status.set(component, Health.UP));
    report(List.of(), null);
  }

  /** Sets a figure, or removes it if the value is null. It resets everything else. */
  private void set(Figure figure, Double value) {
    figures.compute(figure, (same, old) -> value);
    everythingIsUp();
  }

  /** Lets the worker report these stages, after which comes that of a recent audit. */
  private void report(List<TableState> tables, TopicState topic, Stage... stages) {
    List<Stage> all = new ArrayList<>(List.of(stages));
    all.add(new Stage(Kind.AUDIT, "audit", NOW.minusSeconds(21), ""));
    try {
      WorkerProbe.add(Watermark.parse(new Watermark(NOW, all, tables, topic).toJson()), status);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stage stage(Kind kind, String org, String lag, String failure) {
    return new Stage(
        kind,
        "facts",
        org,
        NOW.minusSeconds(lag.isEmpty() ? 5 : 90),
        lag,
        failure,
        failure.replace(".", ": a payload."));
  }

  @ParameterizedTest
  @CsvSource({
    "REDIS, All accepted events counted",
    "GATEWAY, Not receiving",
    "ADMIN, Not receiving",
    "KAFKA, Data is behind",
    "JOB, Data is behind",
    "CLICKHOUSE, ClickHouse is down"
  })
  void completeDataNeedsEveryComponentThatAnEventPassesThrough(Component component, String title) {
    status.set(component, Health.down("killed"));

    assertThat(Completeness.of(status).title()).isEqualTo(title);
    assertThat(status.metrics())
        .contains("hookline_pipeline_up{component=\"" + component.label() + "\"} 0.0\n");
  }

  @Test
  void anUpgradeIsNamedInsteadOfTheLagThatItCauses() {
    status.isUpgrading = true;
    assertThat(Completeness.of(status).level()).isEqualTo(Completeness.Level.WARNING);

    report(List.of(), null, stage(Kind.APPLICATION, Stage.ALL_ORGANISATIONS, "behind", ""));
    assertThat(Completeness.of(status).title()).isEqualTo("Upgrade is running");
  }

  @ParameterizedTest
  @CsvSource({"GATEWAY, gateway", "ADMIN, gateway", "JOB, JobManager", "CLICKHOUSE, ClickHouse"})
  void aSlowComponentIsNamedAndNeitherCalledDownNorHealthy(Component component, String name) {
    status.set(component, Health.unknown("timed out"));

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
    "FUTURE_EVENTS, 2, 'Accepted events counted, 2 dated in the future'",
    "REJECTED, 3, 'Accepted events counted, 3 rejected'",
    "CONFLICTS, 1, 'Accepted events counted, 1 conflict'",
    "OUTBOX_EVENTS, 1, Data is behind",
    "MISSING, 1, Data is behind",
    "CHECKPOINT_AGE_SECONDS, 60, Data is behind",
    "CHECKPOINT_AGE_SECONDS, , Data is behind"
  })
  void completeDataNeedsAPassedAuditAndAJobThatKeepsUp(Figure figure, Double value, String title) {
    set(figure, value);

    assertThat(Completeness.of(status).title()).isEqualTo(title);
  }

  @ParameterizedTest
  @CsvSource({"AUDIT_LOST, 37, false", "AUDIT_OK, 0, false", "OUTBOX_EVENTS, 1, true"})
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

    JobProbe.checkStall(
        status,
        () -> List.of(new Subtask(1, "RUNNING", "tm-2"), new Subtask(0, "RUNNING", "tm-1")));

    assertThat(status.isHealthy()).isEqualTo(healthy);
    assertThat(status.outages())
        .hasSize(healthy ? 0 : 1)
        .allMatch(line -> line.contains("no checkpoint") && line.contains("(tm-1, tm-2)"));
  }

  @ParameterizedTest
  @CsvSource({
    "JOB, Stalled., '', Data is behind, true",
    "APPLICATION, Slow., '', Data is behind, true",
    "APPLICATION, '', A bug., Some metrics are stale, false",
    "TABLE, Slow., '', Data is behind, true",
    "TABLE, '', A bug., A table is broken, false",
    "AUDIT, Late., '', No recent audit, true"
  })
  void greenNeedsEveryStage(Kind kind, String lag, String failure, String title, boolean healthy) {
    report(List.of(), null, stage(kind, "", lag, failure));

    assertThat(Completeness.of(status).title()).isEqualTo(title);
    assertThat(Completeness.of(status).reason()).isEqualTo(lag + failure);
    assertThat(status.isHealthy()).isEqualTo(healthy);
    assertThat(status.problems()).anyMatch(line -> line.contains(lag + failure));
  }

  @Test
  void anUnfinishedSweepIsNamedBeforeTheTablesThatItDelays() {
    report(
        List.of(),
        null,
        stage(Kind.TABLE, Stage.ALL_ORGANISATIONS, "A table lags.", ""),
        stage(Kind.SWEEP, Stage.ALL_ORGANISATIONS, "A sweep is unfinished.", ""));

    assertThat(Completeness.of(status).reason()).startsWith("A sweep is unfinished.");
  }

  @Test
  void aStageWithoutATimeIsNotGreen() {
    report(List.of(), null, new Stage(Kind.APPLICATION, "facts", Instant.EPOCH, ""));

    assertThat(Completeness.of(status).reason()).contains("'facts' is not known");
  }

  @Test
  void withoutTheWorkersWatermarkTheStatusIsUnknownAndNamesTheWorker() {
    status.watermark = Optional.empty();

    assertThat(Completeness.of(status).title()).isEqualTo("Status unknown");
    assertThat(status.problems())
        .singleElement()
        .asString()
        .contains("The worker does not respond");

    status.set(Figure.AUDIT_LOST, 37.0);
    assertThat(Completeness.of(status).title()).isEqualTo("Events are missing");
  }

  @ParameterizedTest
  @CsvSource({"59, true", "60, false"})
  void aStalledPartitionFailsUnlessTheJobHasJustStarted(double uptime, boolean healthy) {
    set(Figure.RUNNING_SECONDS, uptime);
    report(List.of(), new TopicState(7, 60L, List.of(2, 5), List.of()));

    assertThat(status.isHealthy()).isEqualTo(healthy);
    assertThat(status.problems())
        .hasSize(healthy ? 0 : 1)
        .allMatch(line -> line.contains("partitions [2, 5]") && line.contains("restart"));
  }

  @Test
  void aBlockedJobNamesItsTaskManager() {
    status.set(Figure.JOB_BLOCKED, true);
    status.blockedTaskManager = "tm-2";

    assertThat(Completeness.of(status).reason()).contains("from the TaskManager tm-2.");
  }

  @Test
  void deletedEventsAreNotJustBehind() {
    status.set(Component.JOB, Health.notReady(RecordLoss.UNREAD_RECORDS_DELETED.tag("3 records")));

    assertThat(Completeness.of(status).title()).isEqualTo("Unread events were lost");
  }

  @Test
  void aJobThatHasLostItsRecordsDoesNotComeBackByItself() {
    String cause = RecordLoss.READ_RECORDS_LOST.tag("the topic was recreated");
    status.set(Component.JOB, Health.notReady("the job is RESTARTING: " + cause));

    assertThat(Completeness.of(status).title()).isEqualTo("Kafka has lost data");
  }

  @ParameterizedTest
  @CsvSource({"AUDIT_OK, 0, 'hookline audit'", "AUDIT_LOST, 37, 'hookline recover'"})
  void wrongDataIsAProblemWithAWayOut(Figure figure, double value, String command) {
    assertThat(status.problems()).isEmpty();

    set(figure, value);

    assertThat(status.problems()).singleElement().asString().contains(command);
  }

  @ParameterizedTest
  @CsvSource({
    "300, 'The next audit is due at 2026-03-02T14:05:00Z,'",
    "45, 'The next audit is due at 2026-03-02T14:00:45Z,'",
    "10, 'The next audit has been due since 2026-03-02T14:00:10Z,'"
  })
  void theNextAuditIsNamedOnlyIfTheWorkerAudits(long seconds, String expected) throws IOException {
    assertThat(Completeness.of(status).reason()).doesNotContain("next audit");

    Watermark auditing =
        status.watermark.orElseThrow().withAuditInterval(Duration.ofSeconds(seconds));
    WorkerProbe.add(Watermark.parse(auditing.toJson()), status);

    assertThat(Completeness.of(status).reason()).contains(expected);
  }

  @Test
  void completeDataSaysUntilWhen() {

    assertThat(Completeness.of(status).until()).isEqualTo("2026-03-02T14:00:00Z");

    set(Figure.AUDIT_LOST, 37.0);
    assertThat(Completeness.of(status).until()).isNull();
    assertThat(Completeness.of(status).reason()).contains("37 events", "'hookline recover'");
  }

  @Test
  void theStageOfOneOrganisationDoesNotConcernAnother() {
    report(
        List.of(),
        null,
        stage(Kind.APPLICATION, "", "Some are slow.", ""),
        stage(Kind.APPLICATION, "busy", "Slow.", ""),
        stage(Kind.APPLICATION, "broken", "", "A bug."),
        stage(Kind.APPLICATION, "quiet", "", ""));

    assertThat(Completeness.of(status).title()).isEqualTo("Some metrics are stale");
    assertThat(Completeness.of(status, "busy").reason()).isEqualTo("Slow.");
    assertThat(Completeness.of(status, "new").reason()).isEqualTo("Some are slow.");
    assertThat(Completeness.of(status, "quiet").level()).isEqualTo(Completeness.Level.GOOD);
    assertThat(status.staleDataWarnings("broken", /* withErrors= */ false))
        .containsExactly("A bug.");
    assertThat(status.problems()).contains("Slow.", "A bug: a payload.");
    assertThat(status.metrics()).contains("hookline_pipeline_facts_age_seconds 90.0");
  }

  @Test
  void greenNamesTheOldestRefresh() {
    report(
        List.of(
            new TableState(
                "own.paid", "paid", true, TableWatermark.at(1), 1, "", MissingValues.NONE)),
        null,
        new Stage(Kind.TABLE, "own.paid", Instant.EPOCH, ""));

    assertThat(Completeness.of(status).level()).isEqualTo(Completeness.Level.GOOD);
    assertThat(Completeness.of(status).reason()).contains("the oldest is own.paid");
  }

  @Test
  void unfitValuesAreNotGreenAndHideNoOtherVerdict() {
    MissingValues missing = new MissingValues(List.of("cents"), true, false);
    report(
        List.of(
            new TableState("own.orders", "orders", false, TableWatermark.at(1), 1, "", missing)),
        null);

    assertThat(Completeness.of(status).level()).isEqualTo(Completeness.Level.WARNING);
    assertThat(Completeness.of(status).reason()).contains("own.orders.cents");
    assertThat(status.problems())
        .anyMatch(line -> line.contains("own.orders.cents"))
        .anyMatch(line -> line.startsWith("own.orders: some payloads could not be read"));

    status.set(Figure.AUDIT_GAP, 1);
    assertThat(Completeness.of(status).title()).isEqualTo("Some events were never audited");
  }

  @ParameterizedTest
  @CsvSource({"true, WARNING", "false, GOOD"})
  void anUnreadablePayloadIsGreenOnlyIfItWasDeletedOnPurpose(
      boolean isLost, Completeness.Level level) {
    MissingValues missing = new MissingValues(List.of(), true, isLost);
    report(
        List.of(
            new TableState("own.orders", "orders", false, TableWatermark.at(1), 1, "", missing)),
        null);

    assertThat(Completeness.of(status).level()).isEqualTo(level);
    assertThat(status.problems()).anyMatch(line -> line.contains("own.orders"));
  }

  @Test
  void deletedObjectsWithLaterEventsAreCounted() {
    MissingValues missing =
        new MissingValues(
            List.of(),
            List.of(),
            false,
            false,
            false,
            new LateEvents(2, List.of("order.back"), 0),
            UnlistedTypes.NONE);
    report(
        List.of(
            new TableState("own.orders", "orders", false, TableWatermark.at(1), 1, "", missing)),
        null);

    assertThat(Completeness.of(status).level()).isEqualTo(Completeness.Level.GOOD);
    assertThat(status.problems())
        .anyMatch(line -> line.matches("own.orders_current .*2 deleted objects.*order.back.*"));
  }

  @Test
  void aDeletionThatLosesIsNotGreen() {
    LateEvents late = new LateEvents(0, List.of(), 2);

    assertWarns(
        new MissingValues(List.of(), List.of(), false, false, false, late, UnlistedTypes.NONE),
        "own.orders_current still shows 2 objects");
  }

  @Test
  void anUnreadableTimeIsNotGreen() {
    assertWarns(
        new MissingValues(
            List.of(), List.of(), false, false, true, LateEvents.NONE, UnlistedTypes.NONE),
        "own.orders have a time");
  }

  @Test
  void anUnlistedTypeIsNotGreenAndNamesTheLineToAdd() {
    UnlistedTypes unlisted =
        new UnlistedTypes(List.of("b"), List.of("types: [a, b]"), "ignoredTypes: [b]");

    assertWarns(
        new MissingValues(List.of(), List.of(), false, false, false, LateEvents.NONE, unlisted),
        "'types: [a, b]' in the table's file, or 'ignoredTypes: [b]'");
  }

  @Test
  void aRoundedDecimalIsNotGreen() {
    assertWarns(
        new MissingValues(
            List.of(), List.of("price"), false, false, false, LateEvents.NONE, UnlistedTypes.NONE),
        "own.orders.price");
  }

  private void assertWarns(MissingValues missing, String text) {
    report(
        List.of(
            new TableState("own.orders", "orders", false, TableWatermark.at(1), 1, "", missing)),
        null);

    assertThat(Completeness.of(status).level()).isEqualTo(Completeness.Level.WARNING);
    assertThat(status.problems()).anyMatch(line -> line.contains(text));
  }

  @Test
  void aRefusedFileFailsTheStatus() {
    status.refusedFiles = List.of("orders.yaml was not applied.");

    assertThat(status.isHealthy()).isFalse();
    assertThat(Completeness.of(status).reason()).contains("orders.yaml");
  }

  @Test
  void withAnOutboxTheGatewayStillReceivesWithoutKafka() {
    status.set(Component.KAFKA, Health.down("killed"));
    assertThat(Completeness.of(status).reason()).startsWith("Accepted events wait in the outbox");
  }

  @Test
  void anEventThatHasFailedInTheOutboxIsNotCounted() throws Exception {
    String alerts = "{\"destinations\": [{\"destination\": \"webhook-events\", \"failed\": 1}]}";
    try (StubServer worker = new StubServer().stub("/tasks", "[]").stub("/alerts", alerts)) {
      new WorkerProbe(worker.base()).read(status);
    }
    assertThat(Completeness.of(status).title()).isEqualTo("Events are stuck in the outbox");
    assertThat(status.isHealthy()).isFalse();
    assertThat(status.problems()).anyMatch(text -> text.contains("1 accepted event too large"));
  }
}
