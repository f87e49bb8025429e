package dev.hookline.chaos.mutants;

import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.mutants.JobTask.Checkpoint;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.proxy.OneTimeFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.flink.api.connector.sink2.Sink;

/** The mutants behind Kafka: deduplication, sink and view, each under the fault that it meets. */
final class JobTrials {

  private static final int EVENTS = 120;

  /**
   * The list's size. It does not divide {@link #EVENTS}, so that a checkpoint finds events in it.
   */
  private static final int FULL = 50;

  private static final Map<Mutant, Scenario> SCENARIOS =
      Map.of(
          Mutant.DEDUP_IN_MEMORY, JobTrials::dedupInMemory,
          Mutant.PLAIN_LIST_WITHOUT_FLUSH, JobTrials::plainList,
          Mutant.BLOCK_REBUILT_INSTEAD_OF_RESENT, JobTrials::blockRebuilt,
          Mutant.VIEW_WITHOUT_BLOCK_IN_KEY, JobTrials::naiveView);

  private interface Scenario {
    void play(Database database, Pings pings, boolean wrong) throws Exception;
  }

  private JobTrials() {}

  static List<Trial> run(EmbeddedClickHouse clickHouse, Random random) throws Exception {
    List<Trial> trials = new ArrayList<>();
    for (Mutant mutant : Mutant.values()) {
      if (SCENARIOS.containsKey(mutant)) {
        long seed = random.nextLong();
        trials.add(
            new Trial(
                mutant,
                play(clickHouse, mutant, seed, true),
                play(clickHouse, mutant, seed, false)));
      }
    }
    return trials;
  }

  private static List<Violation> play(
      EmbeddedClickHouse clickHouse, Mutant mutant, long seed, boolean wrong) throws Exception {
    Pings pings = new Pings(new Random(seed));
    try (Database database = new Database(clickHouse)) {
      SCENARIOS.get(mutant).play(database, pings, wrong);
      return database.check(pings.history());
    }
  }

  /** The task dies after a checkpoint, and every event was redelivered meanwhile. */
  private static void dedupInMemory(Database database, Pings pings, boolean wrong)
      throws Exception {
    var dedup = wrong ? new DropDuplicatesInMemory() : JobTask.dropDuplicates();
    List<NormalizedEvent> events = pings.events(EVENTS);
    Sink<NormalizedEvent> sink = database.sink().build();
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

  /** The task fails after a checkpoint and resumes with the records that it had not read before. */
  private static void plainList(Database database, Pings pings, boolean wrong) throws Exception {
    Sink<NormalizedEvent> sink =
        wrong
            ? WrongSink.withoutFlush(atLeastOnce(database), FULL)
            : database.sink().maxBlockRows(FULL).build();
    Checkpoint completed;
    try (JobTask<?> task = JobTask.start(JobTask.dropDuplicates(), sink, null)) {
      task.read(pings.events(EVENTS));
      completed = task.checkpoint(1);
    }
    try (JobTask<?> task = JobTask.start(JobTask.dropDuplicates(), sink, completed)) {
      task.read(pings.events(FULL));
      task.checkpoint(2);
    }
  }

  /** ClickHouse has the block, and its answer is lost. */
  private static void blockRebuilt(Database database, Pings pings, boolean wrong) throws Exception {
    Sink<NormalizedEvent> sink =
        wrong ? WrongSink.rebuildingBlocks(atLeastOnce(database)) : database.sink().build();
    try (JobTask<?> task = JobTask.start(JobTask.dropDuplicates(), sink, null)) {
      task.read(pings.events(EVENTS));
      checkpointWithLostAnswer(database, task, 1);
    }
  }

  /**
   * ClickHouse has the block and its answer is lost, so the block is sent again. The view is put in
   * under the running job, since the sink refuses to start in front of it.
   */
  private static void naiveView(Database database, Pings pings, boolean wrong) throws Exception {
    try (JobTask<?> task = JobTask.start(JobTask.dropDuplicates(), database.sink().build(), null)) {
      task.read(pings.events(EVENTS));
      task.checkpoint(1);
      if (wrong) {
        countWithoutBlock(database);
      }
      task.read(pings.events(EVENTS));
      checkpointWithLostAnswer(database, task, 2);
    }
  }

  private static void countWithoutBlock(Database database) {
    String counts =
        " AS SELECT org, source, event_type, toStartOfHour(event_time, 'UTC') AS hour,"
            + " count() AS events, sum(payload_size) AS bytes"
            + " FROM normalized_events GROUP BY org, source, event_type, hour";
    database.run("DROP VIEW fill_events_by_hour");
    database.run(
        "CREATE TABLE counted ENGINE = SummingMergeTree ORDER BY (org, source, event_type, hour)"
            + counts);
    database.run("CREATE MATERIALIZED VIEW fill_counted TO counted" + counts);
    database.run(
        "CREATE OR REPLACE VIEW v_events_by_hour AS SELECT org, source, event_type,"
            + " toDateTime64(hour, 3, 'UTC') AS hour, sum(c.events) AS events,"
            + " sum(c.bytes) / sum(c.events) AS payload_size_avg FROM counted AS c"
            + " GROUP BY org, source, event_type, hour");
  }

  /** Without retries: the wrong sinks repeat an insert themselves. */
  private static Sink<NormalizedEvent> atLeastOnce(Database database) {
    return database
        .sink()
        .deliveryMode(DeliveryMode.AT_LEAST_ONCE)
        .retryBudget(Duration.ZERO)
        .build();
  }

  private static void checkpointWithLostAnswer(Database database, JobTask<?> task, long id)
      throws Exception {
    OneTimeFault fault = database.loseAnswer();
    task.checkpoint(id);
    if (!fault.bit()) {
      throw new IllegalStateException("the fault did not bite: " + fault);
    }
  }
}
