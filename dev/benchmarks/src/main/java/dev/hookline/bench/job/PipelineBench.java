package dev.hookline.bench.job;

import dev.hookline.bench.BenchException;
import dev.hookline.bench.Benchmark;
import dev.hookline.bench.CpuTimes;
import dev.hookline.bench.Deliveries;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.installation.Migrations;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.flink.FlinkResult;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.JobBarrier;
import dev.hookline.config.KafkaAccess;
import dev.hookline.config.Settings;
import dev.hookline.maintenance.backup.BackupConfig;
import dev.hookline.maintenance.erasure.ErasureConfig;
import dev.hookline.maintenance.rebuild.Rebuild;
import dev.hookline.maintenance.rebuild.RebuildResult;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.standalone.flink.FlinkCluster;
import dev.hookline.standalone.flink.FlinkJob;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.supervisor.ServerGroup;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the job on a backlog, its failover, and the audit of its result. */
@Command(
    name = "pipeline",
    description =
        "Drain a backlog with (a) the sink alone, (b) the whole job and (c) the job without ClickHouse. Then fail over, and audit.")
public final class PipelineBench extends Benchmark {
  private static final Path SETTINGS = ROOT.resolve("conf/job.yaml");
  static final int BODY_BYTES = 8_500;
  private static final Duration AFTER_FAILOVER = Duration.ofSeconds(30);

  @Option(
      names = "--events",
      paramLabel = "N",
      description = "Size of the backlog. Its first half warms up the JVM.")
  private int events = 300_000;

  private ServerGroup stack;
  private Deliveries deliveries;
  private Installation installation;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--events", events, 100_000);

    deliveries = Deliveries.averaging(BODY_BYTES);
    report.add("bodies, bytes", deliveries.averageBytes());
    try (ServerGroup servers =
        ServerGroup.builder(directory.root(), DIST)
            .servers(List.of(ServerType.KAFKA, ServerType.CLICKHOUSE))
            .start()) {
      stack = servers;
      installation = installation(stack);
      Migrations.apply(installation);
      append(events);
      try (WebhookLog log = new WebhookLog(installation.kafka())) {
        compare(() -> log.committed().values().stream().mapToLong(Long::longValue).sum());
      }
    }
  }

  private void compare(LongSupplier committed) throws IOException, InterruptedException {

    try (FlinkCluster flink = start(stack, partialJob(PartialJobs.WITHOUT_CLICKHOUSE))) {
      drain("(c) job without ClickHouse", flink, committed);
    }
    reset();
    double a;
    try (FlinkCluster flink = start(stack, partialJob(PartialJobs.UNPARSED))) {
      a = drain("(a) sink alone", flink, committed);
    }
    reset();
    try (FlinkCluster flink = start(stack, wholeJob())) {
      double b = drain("(b) whole job", flink, committed);
      report.atLeast("(b) / (a)", b / a, 0.5);
      if (a >= 15_000) {
        report.atLeast("(b) where (a) allows 15,000, events/s", b, 15_000);
      }
      failover(flink, committed);
      progress("audit");
      AuditCost.measure(installation, report);
      rebuild(b);
    }
  }

  private void rebuild(double jobEventsPerSecond) throws InterruptedException {
    progress("rebuild");
    JobBarrier job =
        JobBarrier.of(installation.connections(), Duration.ofMinutes(5), Sleeper.SYSTEM);
    RebuildResult result = Rebuild.run(installation.requireWriter(), job, step -> {});
    if (result.corrected() != 0) {
      throw new BenchException("the rebuild disagrees with the job: " + result);
    }
    report.add("rebuild, events/s", (double) result.eventsPerSecond());
    report.atLeast("rebuild / (b)", result.eventsPerSecond() / jobEventsPerSecond, 0.5);
  }

  /** Progress is what checkpoints cover. The sink's limit keeps its inserts close behind. */
  private double drain(String variant, FlinkCluster flink, LongSupplier committed) {
    progress(variant);
    List<ManagedService> busy = new ArrayList<>(stack.services());
    busy.addAll(flink.taskManagers());
    Progress half = Progress.await(flink, committed, now -> now.events() >= events / 2);
    CpuTimes before = CpuTimes.of(busy);
    // The source commits its last offsets some 10 s late, so the last tenth is not measured.
    Progress end = Progress.await(flink, committed, now -> now.events() >= events * 0.9);
    if (end.events() == events) {
      throw new BenchException("the backlog was too short for this machine; use more --events");
    }
    report.add(variant + ", events/s", end.perSecondSince(half));
    CpuTimes.of(busy).reportSince(before, (double) (end.events() - half.events()), variant, report);
    progress(Math.round(end.perSecondSince(half)) + " events/s");
    return end.perSecondSince(half);
  }

  /** The worst failover: all of Flink is killed, so no JVM has compiled code. */
  private void failover(FlinkCluster flink, LongSupplier committed) {
    Progress.await(flink, committed, now -> now.events() == events);
    flink.kill();
    append(events / 2);
    long all = events + events / 2L;
    progress("(b) after a failover");
    long restarted = System.nanoTime();
    flink.restart();
    FlinkResult.await(Duration.ofMinutes(3), flink.rest()::runningJob);
    Progress start = new Progress(events, System.nanoTime());
    report.add("(b) from the restart until the job runs, s", (start.nanos() - restarted) / 1e9);
    Progress later =
        Progress.await(
            flink,
            committed,
            now ->
                now.events() >= all - events / 15
                    || now.nanos() - start.nanos() >= AFTER_FAILOVER.toNanos());
    report.add("(b) first 30 s after a failover, events/s", later.perSecondSince(start));
    Progress.await(flink, committed, now -> now.events() == all);
  }

  private void append(int count) {
    progress("writing " + count + " records");
    try (var producer = Deliveries.producer(installation.kafka().bootstrapServers())) {
      for (int number = 0; number < count; number++) {
        var unused =
            producer.send(deliveries.record(number)); // if one fails, no job reaches the end
      }
    }
  }

  static FlinkJob wholeJob() {
    return FlinkJob.of(DIST.resolve("job/flink-jobs.jar"))
        .withArgs("--config", SETTINGS.toString());
  }

  static FlinkCluster start(ServerGroup stack, FlinkJob job) {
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

  /** Removes the state, the offsets and the rows of a job. */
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
        .writer()
        .orElseThrow()
        .text("DROP DATABASE " + installation.clickhouse().database() + " SYNC", "TSV");
    Migrations.apply(installation);
  }

  /** The stack has no gateway, and the audit needs none. */
  static Installation installation(ServerGroup stack) {
    EmbeddedClickHouse server = stack.clickHouse();
    URI flink = URI.create("http://127.0.0.1:" + stack.directory().choosePort("flink", 0, ""));
    return new Installation(
        flink,
        flink,
        OutboxConfig.NONE,
        new KafkaConfig(stack.kafka().bootstrapServers(), KafkaAccess.NONE),
        flink,
        Settings.of(
            Installation.ClickHouse.class,
            Map.of(
                "url",
                server.httpUrl(),
                "analystPassword",
                server.analystPassword(),
                "auditorPassword",
                stack.password(Password.AUDITOR),
                "jobPassword",
                stack.password(Password.JOB),
                "migrationPassword",
                stack.password(Password.MIGRATION),
                "writerPassword",
                server.writerPassword())),
        Settings.of(BackupConfig.class, Map.of()),
        ErasureConfig.NONE,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns one of the {@link PartialJobs}, with the classes of the real job's jar. */
  private static FlinkJob partialJob(String name) {
    Path own =
        Path.of(
            URI.create(
                PartialJobs.class.getProtectionDomain().getCodeSource().getLocation().toString()));
    return new FlinkJob(
        List.of(DIST.resolve("job/flink-jobs.jar"), own),
        PartialJobs.class.getName(),
        List.of(name, SETTINGS.toString()),
        Map.of(),
        1);
  }
}
