package dev.hookline.bench.job;

import dev.hookline.bench.Benchmark;
import dev.hookline.bench.CountSample;
import dev.hookline.bench.CpuTimes;
import dev.hookline.bench.SmallEventFactory;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.installation.InstallationMigrator;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.config.Settings;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.publish.KafkaEventPublisher;
import dev.hookline.gateway.publish.PublishTimeouts;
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
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures how the size of the deduplication state affects the job's throughput and its restore.
 */
@Command(
    name = "large-state",
    description =
        "Drain a backlog of small events with a million identities in the job's state, and with N.")
public final class LargeStateBench extends Benchmark {
  private static final Path SETTINGS = ROOT.resolve("conf/job.yaml");

  /**
   * The fraction of the backlog that only warms up the JVM. It is large because after 150,000
   * events the JIT compiler still takes a third of the TaskManager's CPU.
   */
  private static final double WARM_UP_SHARE = 0.6;

  @Option(
      names = "--events",
      paramLabel = "N",
      description = "The number of events in the backlog. The first 60 %% warm up the JVM.")
  private int events = 1_200_000;

  @Option(names = "--identities", paramLabel = "N", description = "The size of the large state.")
  private int identities = 50_000_000;

  private ServerGroup stack;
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
        writeBacklog();
        double small = drainWithState(1_000_000);
        reset();
        report.add("large state / small state", drainWithState(identities) / small);
      }
    }
  }

  /**
   * Starts the job with this many identities in its state, and returns the events per second at
   * which it reads the backlog. It then kills all of Flink to measure the restore time.
   */
  private double drainWithState(int count) {
    String variant = "%,d identities".formatted(count);
    progress("filling the state with " + variant);
    Instant started = Instant.now();
    try (FlinkCluster flink = start(job(count))) {
      report.add(variant + ": bootstrap, s", secondsUntilCheckpoint(flink, started));
      double rate = drain(variant, flink);
      await(flink, sample -> sample.count() == events);
      long bytes = flink.rest().latestCheckpoint().value().orElseThrow().stateBytes();
      report.add(variant + ": state, bytes/identity", (double) bytes / (count + events));
      report.add(
          variant + ": TaskManager, MiB", (double) residentMib(flink.taskManagers().get(0).pid()));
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

  private CountSample await(FlinkCluster flink, Predicate<CountSample> condition) {
    CountSample sample = CountSample.await(committedRecords, condition);
    Optional<String> failure = flink.rest().latestFailure().value().map(latest -> latest.cause());
    if (failure.isPresent()) {
      throw HooklineException.error("the job has restarted: " + failure.get());
    }
    return sample;
  }

  /** Writes the backlog with the gateway's producer settings, but with longer timeouts. */
  private void writeBacklog() {
    progress("writing " + events + " records");
    Map<String, String> kafka = Map.of("bootstrapServers", installation.kafka().bootstrapServers());
    Map<String, Object> settings =
        KafkaEventPublisher.settings(
            Settings.of(GatewayConfig.Kafka.class, kafka),
            PublishTimeouts.within(Duration.ofMinutes(2)));
    settings.remove(ProducerConfig.MAX_BLOCK_MS_CONFIG);
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int number = 0; number < events; number++) {
        // If a send fails, no job reaches the end of the backlog, and the benchmark fails.
        var unused =
            producer.send(KafkaEventPublisher.kafkaRecord(Topics.WEBHOOK_EVENTS, newEvent()));
      }
    }
  }

  private static WebhookRecord newEvent() {
    String id = SmallEventFactory.id();
    byte[] body = SmallEventFactory.body(id, 500);
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    return new WebhookRecord(
        new EventIdentity("acme", "custom-backend", id),
        "",
        "",
        "paid",
        ContentType.JSON,
        now,
        ContentHash.of(body),
        body,
        Optional.of(now),
        /* retriesDiffer= */ false,
        /* batchPosition= */ 0);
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
   * Returns an {@code Installation} that describes the benchmark's servers, for the migrations. No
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

  /** Returns the {@link LargeStateJob}, whose class path includes the real job's jar. */
  private static FlinkJob job(int identities) {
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
        List.of(SETTINGS.toString(), Integer.toString(identities)),
        Map.of(),
        1);
  }
}
