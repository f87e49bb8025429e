package dev.hookline.bench.job;

import dev.hookline.audit.Audit;
import dev.hookline.audit.AuditReport;
import dev.hookline.bench.Benchmark;
import dev.hookline.bench.CountSample;
import dev.hookline.bench.CpuTimes;
import dev.hookline.bench.DeliveryFactory;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.installation.InstallationMigrator;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.flink.FlinkResult;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.JobBarrier;
import dev.hookline.config.Settings;
import dev.hookline.maintenance.rebuild.Rebuild;
import dev.hookline.maintenance.rebuild.RebuildResult;
import dev.hookline.standalone.flink.FlinkCluster;
import dev.hookline.standalone.flink.FlinkJob;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.supervisor.ServerGroup;
import dev.hookline.standalone.traffic.Polling;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures how fast the job works through a backlog, how it performs after a failover, and how fast
 * its result is audited.
 */
@Command(
    name = "pipeline",
    description =
        "Drain a backlog with (a) the sink alone, (b) the whole job and (c) the job without ClickHouse. Then fail over, and audit.")
public final class LargeStateBench extends Benchmark {
  private static final Path SETTINGS = ROOT.resolve("conf/job.yaml");
  private static final int BODY_BYTES = 8_500;
  private static final int SECONDS_AFTER_FAILOVER = 30;

  /**
   * The fraction of the backlog that only warms up the JVM. It is large because after 150,000
   * events the JIT compiler still takes a third of the TaskManager's CPU.
   */
  private static final double WARM_UP_SHARE = 0.6;

  @Option(
      names = "--events",
      paramLabel = "N",
      description = "The number of events in the backlog. The first 60 %% warm up the JVM.")
  private int events = 600_000;

  @Option(
      names = "--identities",
      paramLabel = "N",
      description =
          "Measure the effect of state size instead: run the whole job on small events,"
              + " with a million identities in its state, with N, and with N in little memory.")
  private int identities;

  private ServerGroup stack;
  private DeliveryFactory deliveries;
  private Installation installation;

  /**
   * Supplies the number of Kafka records whose offsets the job has committed. It stands in for the
   * number of inserted rows, which is never far behind, because the sink limits how much it
   * buffers.
   */
  private LongSupplier committedRecords;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--events", events, 50_000);

    try (ServerGroup servers =
        ServerGroup.builder(directory.root(), DIST)
            .servers(List.of(ServerType.KAFKA, ServerType.CLICKHOUSE))
            .start()) {
      stack = servers;
      installation = installation();
      InstallationMigrator.apply(installation);
      try (WebhookLog log = new WebhookLog(installation.kafka())) {
        committedRecords = () -> log.committed().values().stream().mapToLong(Long::longValue).sum();
        if (identities > 0) {
          compareStates();
        } else {
          compare();
        }
      }
    }
  }

  private void compareStates() throws IOException {
    append(events, any -> DeliveryFactory.smallRecord());
    double small = drainWithState(1_000_000);
    reset();
    report.atLeast("large state / small state", drainWithState(identities) / small, 0.85);
    drainWithLittleMemory();
  }

  /**
   * Measures the job's throughput with {@code --identities} entries in its deduplication state,
   * while RocksDB has far less memory than its Bloom filters need.
   */
  private void drainWithLittleMemory() {
    int more = events / 3;
    append(more, any -> DeliveryFactory.smallRecord());
    String variant = "the same in " + LargeStateJob.LITTLE_MEMORY;
    progress(variant);
    try (FlinkCluster flink = start(partialJob(LargeStateJob.WITH_LITTLE_MEMORY, identities))) {
      CountSample warm = await(flink, sample -> sample.count() >= events + more * 0.3);
      CountSample end =
          await(
              flink,
              sample -> sample.count() >= events + more * 0.8 || sample.secondsSince(warm) >= 30);
      report.add(variant + ", events/s", end.perSecondSince(warm));
      reportMemory(variant, flink);
    }
  }

  private void reportMemory(String variant, FlinkCluster flink) {
    report.add(
        variant + ": TaskManager, MiB", (double) residentMib(flink.taskManagers().get(0).pid()));
  }

  /**
   * Starts the job with this many identities in its state, and returns the events per second at
   * which it reads the backlog. It then kills all of Flink to measure the restore time.
   */
  private double drainWithState(int count) {
    String variant = "%,d identities".formatted(count);
    progress("filling the state with " + variant);
    Instant started = Instant.now();
    try (FlinkCluster flink = start(partialJob(LargeStateJob.WITH_STATE, count))) {
      report.add(variant + ": bootstrap, s", secondsUntilCheckpoint(flink, started));
      double rate = drain(variant, flink);
      await(flink, sample -> sample.count() == events);
      long bytes = flink.rest().latestCheckpoint().value().orElseThrow().stateBytes();
      report.add(variant + ": state, bytes/identity", (double) bytes / (count + events));
      reportMemory(variant, flink);
      flink.kill();
      Instant restarted = Instant.now();
      flink.restart();
      report.add(variant + ": restore, s", secondsUntilCheckpoint(flink, restarted));
      return rate;
    }
  }

  /**
   * Returns the seconds from {@code start} until a checkpoint completes. That marks the end of the
   * startup, because Flink reports a job as running while its tasks are still loading their state.
   */
  private static double secondsUntilCheckpoint(FlinkCluster flink, Instant start) {
    Polling.await("a checkpoint", Duration.ofHours(1))
        .pollInterval(Duration.ofMillis(500))
        .until(
            () -> flink.rest().latestCheckpoint().value(),
            latest -> latest.filter(one -> one.triggeredAt().isAfter(start)).isPresent());
    return Duration.between(start, Instant.now()).toMillis() / 1e3;
  }

  private void compare() throws IOException, InterruptedException {
    deliveries = DeliveryFactory.averaging(BODY_BYTES);
    report.add("bodies, bytes", deliveries.averageBytes());
    append(events, deliveries::record);
    try (FlinkCluster flink = start(partialJob(LargeStateJob.WITHOUT_CLICKHOUSE, 0))) {
      drain("(c) job without ClickHouse", flink);
    }
    reset();
    double sinkRate;
    try (FlinkCluster flink = start(partialJob(LargeStateJob.UNPARSED, 0))) {
      sinkRate = drain("(a) sink alone", flink);
    }
    reset();
    try (FlinkCluster flink = start(wholeJob())) {
      double jobRate = drain("(b) whole job", flink);
      report.atLeast("(b) / (a)", jobRate / sinkRate, 0.5);
      if (sinkRate >= 15_000) {
        report.atLeast("(b) where (a) allows 15,000, events/s", jobRate, 15_000);
      }
      failover(flink);
      audit();
      rebuild(jobRate);
    }
  }

  /**
   * Measures the speed of an audit, which also verifies that the job has lost or duplicated no
   * event.
   */
  private void audit() throws InterruptedException {
    progress("audit");
    long start = System.nanoTime();
    AuditReport audit =
        new Audit(installation.connections(), Optional.empty(), Duration.ofMinutes(5), step -> {})
            .runOnEvents();
    double seconds = secondsSince(start);
    if (!audit.passed()) {
      throw HooklineException.error("the audit failed: " + audit.toJson());
    }
    long records = audit.offsets().size();
    report.add("audit: exact, records", (double) records);
    report.atLeast("audit, records/s", records / seconds, 12_000);
  }

  private void rebuild(double jobEventsPerSecond) throws InterruptedException {
    progress("rebuild");
    JobBarrier job =
        JobBarrier.of(
            installation.connections(), Duration.ofMinutes(5), Sleeper.SYSTEM, step -> {});
    RebuildResult result = Rebuild.run(installation.requireWriter(), job, step -> {});
    if (result.corrected() != 0) {
      throw HooklineException.error("the rebuild disagrees with the job: " + result);
    }
    report.add("rebuild, events/s", (double) result.eventsPerSecond());
    report.atLeast("rebuild / (b)", result.eventsPerSecond() / jobEventsPerSecond, 0.5);
  }

  /**
   * Lets the job read the backlog, and returns its events per second. The measurement starts after
   * the warm-up, and ends when the job has read 90% of the backlog.
   */
  private double drain(String variant, FlinkCluster flink) {
    progress(variant);
    List<ManagedService> processes = new ArrayList<>(stack.services());
    processes.addAll(flink.taskManagers());
    CountSample warm = await(flink, sample -> sample.count() >= events * WARM_UP_SHARE);
    CpuTimes cpu = CpuTimes.of(processes);
    // The source commits its last offsets some 10 s late, so the last tenth is not measured.
    CountSample end = await(flink, sample -> sample.count() >= events * 0.9);
    if (end.count() == events) {
      throw HooklineException.error(
          "the backlog was too short for this machine; use more --events");
    }
    report.add(variant + ", events/s", end.perSecondSince(warm));
    cpu.reportPerEvent(variant, end.count() - warm.count(), report);
    progress(Math.round(end.perSecondSince(warm)) + " events/s");
    return end.perSecondSince(warm);
  }

  /**
   * Measures the worst case of a failover, in which all Flink processes are killed and so restart
   * without JIT-compiled code.
   */
  private void failover(FlinkCluster flink) {
    await(flink, sample -> sample.count() == events);
    flink.kill();
    append(events / 4, deliveries::record);
    long totalEvents = events + events / 4L;
    progress("(b) after a failover");
    long restarted = System.nanoTime();
    flink.restart();
    FlinkResult.await(Duration.ofMinutes(3), flink.rest()::runningJob);
    CountSample start = new CountSample(events, System.nanoTime());
    report.add("(b) from the restart until the job runs, s", (start.nanos() - restarted) / 1e9);
    CountSample later =
        await(
            flink,
            sample ->
                sample.count() >= totalEvents - events / 30
                    || sample.secondsSince(start) >= SECONDS_AFTER_FAILOVER);
    report.add("(b) first 30 s after a failover, events/s", later.perSecondSince(start));
    await(flink, sample -> sample.count() == totalEvents);
  }

  private CountSample await(FlinkCluster flink, Predicate<CountSample> condition) {
    CountSample sample = CountSample.await(committedRecords, condition);
    Optional<String> failure = flink.rest().latestFailure().value().map(latest -> latest.cause());
    if (failure.isPresent()) {
      throw HooklineException.error("the job has restarted: " + failure.get());
    }
    return sample;
  }

  private void append(int count, IntFunction<ProducerRecord<byte[], byte[]>> records) {
    progress("writing " + count + " records");
    try (var producer = DeliveryFactory.producer(installation.kafka().bootstrapServers())) {
      for (int number = 0; number < count; number++) {
        // If a send fails, no job reaches the end of the backlog, and the benchmark fails.
        var unused = producer.send(records.apply(number));
      }
    }
  }

  private static FlinkJob wholeJob() {
    return FlinkJob.of(DIST.resolve("job/flink-jobs.jar"))
        .withArgs("--config", SETTINGS.toString());
  }

  private FlinkCluster start(FlinkJob job) {
    Map<String, String> environment =
        Map.of(
            "HOOKLINE_KAFKA",
            stack.kafka().bootstrapServers(),
            "HOOKLINE_CLICKHOUSE",
            stack.clickHouse().httpUrl(),
            "HOOKLINE_JOB_PASSWORD",
            stack.password(Password.JOB));
    return FlinkCluster.builder(
            DIST.resolve("lib/flink"),
            stack.directory(),
            job.withEnvironment(environment).withParallelism(1))
        .start();
  }

  /** Deletes the job's Flink state, its Kafka offsets and its rows in ClickHouse. */
  private void reset() throws IOException {
    FileTree.delete(stack.directory().data("flink"));
    try (Admin admin = Admin.create(installation.kafka().clientSettings())) {
      admin
          .deleteConsumerGroups(List.of(WebhookLog.JOB_GROUP))
          .all()
          .toCompletionStage()
          .toCompletableFuture()
          .join();
    }
    installation
        .requireWriter()
        .execute(
            Sql.of("DROP DATABASE {name:Identifier} SYNC")
                .bind("name", installation.clickhouse().database()));
    InstallationMigrator.apply(installation);
  }

  /**
   * Returns an {@code Installation} that describes the benchmark's servers, for the audit. No
   * gateway runs, so Flink's URL is used as a placeholder for the gateway's.
   */
  private Installation installation() {
    EmbeddedClickHouse server = stack.clickHouse();
    String flinkUrl = "http://127.0.0.1:" + stack.directory().choosePort("flink", 0);
    Map<String, String> clickHouse =
        Map.of(
            "url", server.httpUrl(),
            "analystPassword", server.analystPassword(),
            "auditorPassword", stack.password(Password.AUDITOR),
            "jobPassword", stack.password(Password.JOB),
            "migrationPassword", stack.password(Password.MIGRATION),
            "writerPassword", server.writerPassword());
    Map<String, ?> settings =
        Map.of(
            "gateway", flinkUrl,
            "admin", flinkUrl,
            "flink", flinkUrl,
            "kafka", Map.of("bootstrapServers", stack.kafka().bootstrapServers()),
            "clickhouse", clickHouse);
    return Settings.of(Installation.class, settings);
  }

  /** Returns one of the {@link LargeStateJob}, whose class path includes the real job's jar. */
  private static FlinkJob partialJob(String name, int identities) {
    Path benchmarksJar =
        Path.of(
            URI.create(
                LargeStateJob.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toString()));
    return new FlinkJob(
        List.of(DIST.resolve("job/flink-jobs.jar"), benchmarksJar),
        LargeStateJob.class.getName(),
        List.of(name, SETTINGS.toString(), Integer.toString(identities)),
        Map.of(),
        1);
  }
}
