package dev.hookline.chaos.mutants;

import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.mutants.JobTask.Checkpoint;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.proxy.OneShotFault;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.apache.flink.api.connector.sink2.Sink;

/**
 * Runs the {@linkplain Mutant mutants} of the deduplication, the sink and the materialized view,
 * each under the fault that exposes its bug.
 */
final class JobTrials {

  private static final int EVENTS = 120;

  /**
   * The number of events that the mutant sink buffers. {@link #EVENTS} is not a multiple of it, so
   * some events are still buffered at a checkpoint.
   */
  private static final int BUFFER_SIZE = 50;

  private interface Scenario {
    void run(TrialDatabase database, PingGenerator pings, boolean mutated) throws Exception;
  }

  private JobTrials() {}

  static List<Trial> run(EmbeddedClickHouse clickHouse, Random random) throws Exception {
    return List.of(
        trial(Mutant.DEDUP_IN_MEMORY, JobTrials::dedupInMemory, clickHouse, random),
        trial(Mutant.PLAIN_LIST_WITHOUT_FLUSH, JobTrials::plainList, clickHouse, random),
        trial(Mutant.BLOCK_REBUILT_INSTEAD_OF_RESENT, JobTrials::blockRebuilt, clickHouse, random),
        trial(Mutant.VIEW_WITHOUT_BLOCK_IN_KEY, JobTrials::naiveView, clickHouse, random));
  }

  private static Trial trial(
      Mutant mutant, Scenario scenario, EmbeddedClickHouse clickHouse, Random random)
      throws Exception {
    long seed = random.nextLong();
    return new Trial(
        mutant, run(clickHouse, scenario, seed, true), run(clickHouse, scenario, seed, false));
  }

  private static List<Violation> run(
      EmbeddedClickHouse clickHouse, Scenario scenario, long seed, boolean mutated)
      throws Exception {
    PingGenerator pings = new PingGenerator(new Random(seed));
    try (TrialDatabase database = new TrialDatabase(clickHouse)) {
      scenario.run(database, pings, mutated);
      return database.check(pings.history());
    }
  }

  /**
   * Runs the scenario in which the task crashes after a checkpoint, and every event is then
   * delivered again.
   */
  private static void dedupInMemory(TrialDatabase database, PingGenerator pings, boolean mutated)
      throws Exception {
    var dedup = mutated ? new DropDuplicatesInMemory() : JobTask.dropDuplicates();
    List<EncodedEvent> events = pings.events(EVENTS);
    Sink<EncodedEvent> sink = database.sink().build();
    Checkpoint completed;
    try (JobTask<?> task = JobTask.start(dedup, sink, null)) {
      task.read(events);
      completed = task.checkpoint(1);
    }
    try (JobTask<?> task = JobTask.start(dedup, sink, completed)) {
      task.read(events);
      task.checkpoint(2);
    }
  }

  /**
   * Runs the scenario for {@link Mutant#PLAIN_LIST_WITHOUT_FLUSH}: the task crashes after a
   * checkpoint, is restored from it, and then reads only new events.
   */
  private static void plainList(TrialDatabase database, PingGenerator pings, boolean mutated)
      throws Exception {
    Sink<EncodedEvent> sink =
        mutated
            ? MutantSink.withoutFlush(atLeastOnce(database), BUFFER_SIZE)
            : database.sink().maxBlockRows(BUFFER_SIZE).build();
    Checkpoint completed;
    try (JobTask<?> task = JobTask.start(JobTask.dropDuplicates(), sink, null)) {
      task.read(pings.events(EVENTS));
      completed = task.checkpoint(1);
    }
    try (JobTask<?> task = JobTask.start(JobTask.dropDuplicates(), sink, completed)) {
      task.read(pings.events(BUFFER_SIZE));
      task.checkpoint(2);
    }
  }

  /** Runs the scenario in which ClickHouse stores a block, but its response is lost. */
  private static void blockRebuilt(TrialDatabase database, PingGenerator pings, boolean mutated)
      throws Exception {
    Sink<EncodedEvent> sink =
        mutated ? MutantSink.rebuildingBlocks(atLeastOnce(database)) : database.sink().build();
    try (JobTask<?> task = JobTask.start(JobTask.dropDuplicates(), sink, null)) {
      task.read(pings.events(EVENTS));
      checkpointWithLostResponse(database, task, 1);
    }
  }

  /**
   * Runs the scenario in which the response to an insert is lost, so that the sink sends the block
   * again. The broken view is created while the job runs, because the sink would refuse to start
   * with it.
   */
  private static void naiveView(TrialDatabase database, PingGenerator pings, boolean mutated)
      throws Exception {
    try (JobTask<?> task = JobTask.start(JobTask.dropDuplicates(), database.sink().build(), null)) {
      task.read(pings.events(EVENTS));
      task.checkpoint(1);
      if (mutated) {
        countWithoutBlock(database);
      }
      task.read(pings.events(EVENTS));
      checkpointWithLostResponse(database, task, 2);
    }
  }

  private static void countWithoutBlock(TrialDatabase database) {
    database.run("DROP VIEW fill_events_by_hour");
    database.run(
        """
        CREATE TABLE counted ENGINE = SummingMergeTree ORDER BY (org, source, event_type, hour) AS
        SELECT org, source, event_type, toStartOfHour(event_time, 'UTC') AS hour,
          count() AS events, sum(payload_size) AS bytes
        FROM normalized_events GROUP BY org, source, event_type, hour""");
    database.run(
        """
        CREATE MATERIALIZED VIEW fill_counted TO counted AS
        SELECT org, source, event_type, toStartOfHour(event_time, 'UTC') AS hour,
          count() AS events, sum(payload_size) AS bytes
        FROM normalized_events GROUP BY org, source, event_type, hour""");
    database.run(
        """
        CREATE OR REPLACE VIEW v_events_by_hour AS
        SELECT org, source, event_type, toDateTime64(hour, 3, 'UTC') AS hour,
          sum(c.events) AS events, sum(c.bytes) / sum(c.events) AS payload_size_avg
        FROM counted AS c GROUP BY org, source, event_type, hour""");
  }

  /**
   * Returns Hookline's real sink in at-least-once mode, for a {@link MutantSink} to wrap. Its
   * retries are disabled, so that the mutant sees a failed insert.
   */
  private static Sink<EncodedEvent> atLeastOnce(TrialDatabase database) {
    return database
        .sink()
        .deliveryMode(DeliveryMode.AT_LEAST_ONCE)
        .retryBudget(Duration.ZERO)
        .build();
  }

  private static void checkpointWithLostResponse(TrialDatabase database, JobTask<?> task, long id)
      throws Exception {
    OneShotFault fault = database.dropNextResponse();
    task.checkpoint(id);
    if (!fault.wasApplied()) {
      throw new IllegalStateException("the fault had no effect: " + fault);
    }
  }
}
