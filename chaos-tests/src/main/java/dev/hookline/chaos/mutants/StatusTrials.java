package dev.hookline.chaos.mutants;

import dev.hookline.audit.ContinuousAudit;
import dev.hookline.chaos.checker.LiveObservations;
import dev.hookline.chaos.checker.StatusSample;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.tables.StatusSampler;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Urls;
import dev.hookline.schema.Migrator;
import dev.hookline.schema.Schema;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.status.Completeness;
import dev.hookline.status.Component;
import dev.hookline.status.Figure;
import dev.hookline.status.Health;
import dev.hookline.status.Status;
import dev.hookline.status.StatusReader;
import dev.hookline.testsupport.junit.StubServer;
import dev.hookline.watermark.Stage;
import dev.hookline.watermark.Watermark;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Runs the {@linkplain Mutant mutants} of the status report against a job that has written some
 * events and then stalls. ClickHouse is real, but a stub answers for the gateway, the worker and
 * Flink, so a stall of minutes can be simulated without waiting.
 */
final class StatusTrials {

  private static final int EVENTS = 20;
  private static final Duration SHORT_STALL = Duration.ofSeconds(20);
  private static final Duration LONG_STALL = Duration.ofMinutes(2);
  private static final int SAMPLES = 2;
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(15);

  /**
   * Inserts the result of a passed audit, according to which the data is complete up to the query's
   * {@code until} parameter.
   */
  private static final Sql AUDIT =
      Sql.of(
          """
          INSERT INTO audits (audited_at, started_at, ok, settled, continuous, complete_until)
          SELECT now64(3), now64(3), true, true, true, {until:DateTime64(3, 'UTC')}""");

  private static final String COMPLETE_UNTIL_THE_AUDIT =
      "ALTER TABLE audits UPDATE complete_until = started_at WHERE true SETTINGS mutations_sync = 2";

  private final TrialDatabase database;
  private final StubServer stub;
  private final PingGenerator pings;
  private final Instant stalledAt = Instant.now().truncatedTo(ChronoUnit.MILLIS).minus(SHORT_STALL);

  private StatusTrials(TrialDatabase database, StubServer stub, Random random) {
    this.database = database;
    this.stub = stub;
    this.pings = new PingGenerator(random);
  }

  static List<Trial> run(EmbeddedClickHouse clickHouse, Random random) throws Exception {
    try (TrialDatabase database =
            new TrialDatabase(
                clickHouse,
                settings -> new Migrator(settings, List.of(Schema.pipeline())).migrate());
        StubServer stub = new StubServer()) {
      StatusTrials trials = new StatusTrials(database, stub, random);
      trials.stallTheJob();
      return List.of(trials.runningMeansWriting(), trials.completeUntilTheAudit());
    }
  }

  private void stallTheJob() throws Exception {
    try (JobTask<?> task = JobTask.start(JobTask.dropDuplicates(), database.sink().build(), null)) {
      task.read(pings.events(EVENTS, stalledAt.minusSeconds(10)));
      task.checkpoint(1);
      task.read(pings.events(EVENTS, stalledAt));
    }
    database.client().execute(AUDIT.bind("until", stalledAt));
    stub.stub("/readyz", "ok")
        .stub("/tasks", "[]")
        .stub("/metrics", "")
        .stub("/settings", "{}")
        .stub("/overview", "{}")
        .stub(
            "/jobs/overview",
            """
            {"jobs": [{"jid": "j", "state": "RUNNING", "tasks": {"total": 1, "running": 1}}]}""")
        .stub("/jobs/j", "{\"vertices\": [{\"id\": \"source\", \"duration\": 600000}]}");
  }

  private Trial runningMeansWriting() {
    Consumer<Status> ignoreCheckpoints =
        status -> {
          status.set(Component.JOB, new Health(Health.State.UP, ""));
          status.set(Figure.CHECKPOINT_AGE_SECONDS, 0.0);
        };
    return new Trial(
        Mutant.RUNNING_MEANS_WRITING,
        check(LONG_STALL, ignoreCheckpoints),
        check(LONG_STALL, status -> {}));
  }

  /**
   * Runs {@link Mutant#COMPLETE_UNTIL_THE_AUDIT}, which reports events that the job has not read
   * yet as complete. The stall is too short to be reported, so the status is still green.
   */
  private Trial completeUntilTheAudit() {
    List<Violation> control = check(SHORT_STALL, status -> {});
    database.run(COMPLETE_UNTIL_THE_AUDIT);
    return new Trial(Mutant.COMPLETE_UNTIL_THE_AUDIT, check(SHORT_STALL, status -> {}), control);
  }

  /**
   * Samples the status report as it would be after the job has been stalled for the given time, and
   * returns the checkers' violations.
   */
  private List<Violation> check(Duration stall, Consumer<Status> mutation) {
    StatusSampler sampler =
        new StatusSampler(
            () -> Completeness.of(readStatus(stall, mutation)), database.client(), pings::history);
    List<StatusSample> samples =
        IntStream.range(0, SAMPLES)
            .mapToObj(number -> stalledAt.plus(stall).plus(SAMPLE_INTERVAL.multipliedBy(number)))
            .map(time -> sampler.sample(Clock.fixed(time, ZoneOffset.UTC)))
            .toList();
    return new LiveObservations(pings.history(), samples).check();
  }

  private Status readStatus(Duration checkpointAge, Consumer<Status> mutation) {
    long checkpoint = Instant.now().minus(checkpointAge).toEpochMilli();
    stub.stub(
        "/jobs/j/checkpoints",
        "{\"latest\": {\"completed\": {\"latest_ack_timestamp\": %d}}}".formatted(checkpoint));
    List<Stage> stages = List.of(ContinuousAudit.stage(database.client()));
    stub.stub("/watermark", new Watermark(Instant.now(), stages, List.of(), null).toJson());
    Status status =
        new StatusReader(
                Optional.empty(),
                Urls.of(stub.base()),
                Optional.empty(),
                Urls.of(stub.base()),
                database.client(),
                Optional.of(stub.base()))
            .read();
    mutation.accept(status);
    return status;
  }
}
