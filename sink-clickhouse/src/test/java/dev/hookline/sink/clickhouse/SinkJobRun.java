package dev.hookline.sink.clickhouse;

import static org.awaitility.Awaitility.await;

import dev.hookline.testsupport.proxy.FaultyProxy;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.configuration.RpcOptions;
import org.apache.flink.configuration.StateRecoveryOptions;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.Metric;
import org.apache.flink.runtime.testutils.InMemoryReporter;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs a job that writes numbers into a new table, through a proxy, on a Flink in this JVM. */
abstract class SinkJobRun {
  @RegisterExtension static final ServerAndProxy SERVER = new ServerAndProxy();

  @RegisterExtension
  static final MiniClusterExtension FLINK = new MiniClusterExtension(SinkJobRun::cluster);

  static final Duration TIMEOUT = Duration.ofMinutes(3);
  static final Duration CHECKPOINT_INTERVAL = Duration.ofMillis(300);

  /** Rows that have reached the sink. The tasks run in this JVM. */
  private static final AtomicLong PASSED = new AtomicLong();

  private static final AtomicBoolean FAILED_ONCE = new AtomicBoolean();

  private static InMemoryReporter reporter;

  final FaultyProxy proxy = SERVER.proxy();
  final ExactTable table = SERVER.newTable();

  JobClient job;

  private static MiniClusterResourceConfiguration cluster() {
    reporter = InMemoryReporter.createWithRetainedMetrics();
    return new MiniClusterResourceConfiguration.Builder()
        .setConfiguration(
            reporter.addToConfiguration(
                new Configuration().set(RpcOptions.ASK_TIMEOUT_DURATION, TIMEOUT)))
        .setNumberTaskManagers(1)
        .setNumberSlotsPerTaskManager(4)
        .withHaLeadershipControl()
        .build();
  }

  @AfterEach
  void endJob() throws Exception {
    if (job != null && !status().isGloballyTerminalState()) {
      job.cancel().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  /** Starts the job at a slow {@link InputRate}. */
  void start(int parallelism, long rows) throws Exception {
    start(CHECKPOINT_INTERVAL, parallelism, rows, null, sink(), -1);
  }

  /**
   * Starts the job at a slow {@link InputRate}.
   *
   * @param savepoint to start from; null for none
   * @param failAt the number at which the job fails once; -1 for none
   */
  void start(
      Duration checkpointInterval,
      int parallelism,
      long rows,
      String savepoint,
      ClickHouseSinkBuilder<Long> sink,
      long failAt)
      throws Exception {
    PASSED.set(0);
    FAILED_ONCE.set(false);
    Configuration configuration = withRestarts();
    if (savepoint != null) {
      configuration.set(StateRecoveryOptions.SAVEPOINT_PATH, savepoint);
    }
    StreamExecutionEnvironment env =
        StreamExecutionEnvironment.getExecutionEnvironment(configuration);
    env.setParallelism(parallelism);
    env.enableCheckpointing(checkpointInterval.toMillis());
    DataGeneratorSource<Long> numbers =
        new DataGeneratorSource<>(n -> n, rows, InputRate.slow(), Types.LONG);
    env.fromSource(numbers, WatermarkStrategy.noWatermarks(), "numbers")
        .uid("numbers")
        .map(
            n -> {
              if (n == failAt && FAILED_ONCE.compareAndSet(false, true)) {
                throw new IllegalStateException("planned failure");
              }
              PASSED.incrementAndGet();
              return n;
            },
            Types.LONG)
        .uid("count")
        .sinkTo(sink.build())
        .uid("table");
    job = env.executeAsync();
  }

  static Configuration withRestarts() {
    Configuration configuration = new Configuration();
    configuration.set(RestartStrategyOptions.RESTART_STRATEGY, "fixed-delay");
    configuration.set(RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_ATTEMPTS, 1000);
    configuration.set(
        RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_DELAY, Duration.ofMillis(200));
    return configuration;
  }

  JobStatus status() throws Exception {
    return job.getJobStatus().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Polls often, because a status may last for a short time only. */
  void awaitStatus(JobStatus expected) {
    await("the job to be " + expected)
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(20))
        .ignoreExceptions()
        .until(() -> status() == expected);
  }

  /** Removes the rate limit, and waits for the job to finish. */
  void finish() throws Exception {
    InputRate.release();
    job.getJobExecutionResult().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  ClickHouseSinkBuilder<Long> sink() {
    return table.sink(proxy.httpUrl());
  }

  /** Rows that have reached the sink, counted again after a restart. */
  static long passed() {
    return PASSED.get();
  }

  static boolean failedOnce() {
    return FAILED_ONCE.get();
  }

  /** The sum of a counter over all subtasks and attempts. */
  long counterTotal(String name) {
    String id = job.getJobID().toString();
    long count = 0;
    for (var group : reporter.getMetricsByGroup().entrySet()) {
      if (id.equals(group.getKey().getAllVariables().get("<job_id>"))
          && group.getValue().get(name) instanceof Counter counter) {
        count += counter.getCount();
      }
    }
    return count;
  }

  /** The metric of each subtask. */
  Collection<Metric> metrics(String name) {
    return reporter.findMetrics(job.getJobID(), name).values();
  }
}
