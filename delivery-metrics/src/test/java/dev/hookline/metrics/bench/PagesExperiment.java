package dev.hookline.metrics.bench;

import static dev.hookline.metrics.bench.GeneratedHistory.ORG;

import dev.hookline.bench.Benchmark;
import dev.hookline.bench.CpuTimes;
import dev.hookline.bench.GcLog;
import dev.hookline.bench.WebhookSender;
import dev.hookline.bench.sink.BareInserter;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.findings.FindingStore;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.supervisor.Supervisor;
import dev.hookline.standalone.traffic.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Benchmarks the computation of facts and the web pages on a full stack, with the generated history
 * of a large organisation.
 */
@Command(
    name = "analytics",
    description = {
      "Measure the latency and cost of the facts, and the speed of the pages.",
      "Loads two years of data for 480 people and 200 repositories, then a monorepo",
      "and a second organisation."
    })
public final class PagesExperiment extends Benchmark {
  private static final int SERVICES = 50;

  private static final int DEPLOYMENTS = 11;
  private static final int MONOREPO_DEPLOYMENTS = 5;

  private static final String BUSY_ORG = "busy";

  /**
   * The size of the second organisation's import, in copies of the simulated company from which
   * {@link GeneratedHistory} is built. It is a quarter of the default history.
   */
  private static final int IMPORTED_COPIES = 10;

  private static final int NEW_REPOSITORIES = 2_000;
  private static final int NEW_REPOSITORIES_PER_INSERT = 100;

  /** The number of pull requests in an average repository of the default history. */
  private static final int SMALL_PULL_REQUESTS = 750;

  private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(1);
  private static final Duration IDLE_TIME = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  private static final Sql INSERT_CATALOG =
      Sql.of(
          "INSERT INTO catalogs (org, document, version) SELECT {org:String}, {document:String}, 1");
  private static final Sql FACTS_NEWER_THAN =
      Sql.of(
          """
          SELECT count() FROM fact_progress
          WHERE org IN ('', {org:String}) AND toUnixTimestamp64Micro(current_at) > {micros:Int64}""");
  private static final Sql FAILED_SCOPES =
      Sql.of("SELECT count() FROM fact_scopes FINAL WHERE state = 'failed'");
  private static final Sql DEPLOYED_CHANGES =
      Sql.of("SELECT count(deployed_at) FROM v_changes WHERE repo_id = {repository:UInt64}");

  @Option(names = "--events", paramLabel = "N", description = "Approximate number of events.")
  private long events = 10_500_000;

  @Option(
      names = "--monorepo",
      paramLabel = "N",
      description = "The number of pull requests in the monorepo.")
  private long monorepoSize = 100_000;

  /**
   * The repositories that {@link DeploymentProbe} deploys. There are two, so that the benchmark
   * includes two active bot accounts with the same login.
   */
  private final List<TrunkRepository> smallRepositories =
      List.of(new TrunkRepository("small", 1, 1), new TrunkRepository("little", 3, 1));

  private final TrunkRepository monorepo = new TrunkRepository("monorepo", 2, SERVICES);
  private ClickHouseClient writer;
  private ClickHouseClient analyst;
  private ManagedService worker;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--events", events, 10_000);
    requireAtLeast("--monorepo", monorepoSize, 2);
    try (Supervisor stack = startStack(directory, /* sync= */ true)) {
      Installation installation = stack.installation();
      writer = installation.requireWriter();
      analyst = installation.analyst();
      worker =
          stack.processes().stream()
              .filter(process -> process.name().equals("worker"))
              .findAny()
              .orElseThrow();
      WebhookSender sender = new WebhookSender(installation);
      DeploymentProbe probe = new DeploymentProbe(smallRepositories, sender, analyst);
      GeneratedHistory history = new GeneratedHistory(writer);

      worker.pause();
      load(history, (EmbeddedClickHouse) stack.clickHouse());
      measureAllFacts();
      awaitMerges();
      progress("deploying");
      probe.measure(1); // warms up the gateway and the job
      reportDelays("a deployment", probe.measure(DEPLOYMENTS), 3);
      // Read after the deployments, so that the fact tables have unmerged parts, as on a working
      // day.
      progress("reading the pages and the search");
      measureFindings(stack.clickHouse().pid());
      new PageTimer(installation.console().orElseThrow(), report).measure();
      new ReadTimer(analyst, report).measure();
      measureIdle(stack.clickHouse().pid());
      measureMonorepo(probe, GcLog.start(worker.pid(), directory.log("worker-gc")));
      DeploymentProbe monorepoProbe = new DeploymentProbe(List.of(monorepo), sender, analyst);
      reportDelays("monorepo: its deployment", monorepoProbe.measure(MONOREPO_DEPLOYMENTS), 3);
      measureBeside("import", () -> history.importObjects(BUSY_ORG, IMPORTED_COPIES), probe);
      measureBeside("new repositories", this::addRepositories, probe);
    }
  }

  private void load(GeneratedHistory history, EmbeddedClickHouse clickHouse)
      throws IOException, InterruptedException {
    progress("loading the history");
    try (BareInserter inserter =
        new BareInserter(clickHouse.httpUrl(), clickHouse.writerPassword(), writer.database())) {
      history.load(events, inserter);
    }
    try (ObjectInserter objects = new ObjectInserter(writer, ORG, "")) {
      for (TrunkRepository repository : smallRepositories) {
        repository.shipUpTo(SMALL_PULL_REQUESTS, SMALL_PULL_REQUESTS, objects);
      }
      // Create the monorepo now, because the catalog refers to it.
      monorepo.shipUpTo(1, monorepoSize, objects);
    }
    writer.execute(INSERT_CATALOG.bind("org", ORG).bind("document", monorepo.catalog()));
    awaitMerges();
    report.add("events", (double) countRows(writer, "normalized_events"));
  }

  /** Kills the paused worker, and measures how long it takes to restart and compute all facts. */
  private void measureAllFacts() {
    progress("computing all facts");
    long loadedMicros = clickHouseMicros();
    long start = System.nanoTime();
    worker.kill();
    awaitFacts(ORG, loadedMicros);
    report.atMost("all facts from nothing, s", secondsSince(start), 120);
    if (writer.one(FAILED_SCOPES, Long.class) > 0) {
      throw HooklineException.error("some facts cannot be computed; see " + worker.log());
    }
    for (String view : List.of("v_pull_requests", "v_deployments", "v_workflow_runs")) {
      report.add("rows of " + view, (double) countRows(analyst, view));
    }
  }

  /**
   * Measures the CPU time that this process and ClickHouse need to compute the findings as of
   * {@link GeneratedHistory#END}. There is no JIT warm-up.
   */
  private void measureFindings(long clickHousePid) {
    worker.pause();
    writer.execute(Sql.of("TRUNCATE TABLE findings"));
    long ownPid = ProcessHandle.current().pid();
    long startNanos = CpuTimes.nanos(ownPid) + CpuTimes.nanos(clickHousePid);
    new FindingStore(writer).update(ORG, GeneratedHistory.END);
    long nanos = CpuTimes.nanos(ownPid) + CpuTimes.nanos(clickHousePid) - startNanos;
    // Date the findings now. Otherwise the worker would replace them with today's findings, whose
    // weeks have no events.
    writer.execute(
        Sql.of("INSERT INTO findings SELECT * REPLACE (now64(3) AS computed_at) FROM findings"));
    worker.resume();
    report.atMost("all findings: CPU with that of ClickHouse, s", (double) nanos / 1e9, 10);
    report.add("all findings: series", (double) countRows(analyst, "internal_series"));
    report.add("rows of v_findings", (double) countRows(analyst, "v_findings"));
  }

  private void measureIdle(long clickHousePid) throws InterruptedException {
    progress("waiting without events");
    awaitMerges();
    long start = System.nanoTime();
    long workerStartNanos = CpuTimes.nanos(worker.pid());
    long clickHouseStartNanos = CpuTimes.nanos(clickHousePid);
    Thread.sleep(IDLE_TIME.toMillis());
    double onePercent = (System.nanoTime() - start) / 100.0;
    double workerPercent = (CpuTimes.nanos(worker.pid()) - workerStartNanos) / onePercent;
    double clickHousePercent = (CpuTimes.nanos(clickHousePid) - clickHouseStartNanos) / onePercent;
    report.add("without events: CPU of the worker, % of a core", workerPercent);
    report.add("without events: CPU of ClickHouse, % of a core", clickHousePercent);
    report.atMost("without events: CPU of both, % of a core", workerPercent + clickHousePercent, 5);
  }

  /**
   * Measures how long the worker takes to compute the whole monorepo at once, and how much that
   * delays the deployments of the small repositories.
   */
  private void measureMonorepo(DeploymentProbe probe, GcLog gcLog)
      throws IOException, InterruptedException {
    progress("loading the monorepo");
    worker.pause();
    try (ObjectInserter objects = new ObjectInserter(writer, ORG, "")) {
      monorepo.shipUpTo(monorepoSize, monorepoSize, objects);
    }
    awaitMerges();
    progress("computing the monorepo");
    long loadedMicros = clickHouseMicros();
    CompletableFuture<Double> computed =
        timeInBackground(
            () -> {
              worker.resume();
              awaitFacts(ORG, loadedMicros);
            });
    reportDelays("monorepo: a small repository's deployment", deployUntil(computed, probe), 3);
    report.atMost("monorepo: all its facts, s", computed.join(), 20);
    gcLog
        .peakMebibytes()
        .ifPresent(heap -> report.atMost("monorepo: worker's heap, MiB", (double) heap, 512));
    Sql deployed = DEPLOYED_CHANGES.bind("repository", monorepo.id());
    report.atLeast(
        "monorepo: deployed changes",
        (double) analyst.one(deployed, Long.class),
        (double) monorepoSize);
  }

  /**
   * Runs {@code load}, which inserts objects for {@link #BUSY_ORG}, and waits until their facts are
   * computed. Meanwhile, measures how long the deployments of the other organisation take to reach
   * the metrics.
   */
  private void measureBeside(String name, Runnable load, DeploymentProbe probe)
      throws InterruptedException {
    progress("deploying beside the other organisation's " + name);
    CompletableFuture<Double> computed =
        timeInBackground(
            () -> {
              load.run();
              awaitFacts(BUSY_ORG, clickHouseMicros());
            });
    reportDelays(name + ": a quiet organisation's deployment", deployUntil(computed, probe), 5);
    report.add(name + ": all objects and facts, s", computed.join());
  }

  /**
   * Creates many repositories with one deployed change each. They are inserted in batches, one per
   * checkpoint interval, as the Flink job would do.
   */
  private void addRepositories() {
    for (int first = 0; first < NEW_REPOSITORIES; first += NEW_REPOSITORIES_PER_INSERT) {
      try (ObjectInserter objects = new ObjectInserter(writer, BUSY_ORG, "")) {
        for (int number = first; number < first + NEW_REPOSITORIES_PER_INSERT; number++) {
          new TrunkRepository("new-" + number, number, 1).shipUpTo(1, 1, objects);
        }
      }
      LockSupport.parkNanos(CHECKPOINT_INTERVAL.toNanos());
    }
  }

  private List<Double> deployUntil(CompletableFuture<?> task, DeploymentProbe probe)
      throws InterruptedException {
    long pid = worker.pid();
    BooleanSupplier hasDied = () -> !worker.isAlive() || worker.pid() != pid;
    List<Double> seconds = probe.measureUntil(() -> task.isDone() || hasDied.getAsBoolean());
    if (hasDied.getAsBoolean()) {
      throw HooklineException.error("the worker died; see " + worker.log());
    }
    return seconds;
  }

  /** Reports the median and the maximum of the latencies that {@link DeploymentProbe} measured. */
  private void reportDelays(String name, List<Double> seconds, int goalSeconds) {
    report.atMost(name + " shows, median, s", percentile(seconds, 50), goalSeconds);
    report.add(name + " shows, slowest, s", Collections.max(seconds));
  }

  /** Runs a task in a thread of its own. The result is its duration in seconds. */
  private static CompletableFuture<Double> timeInBackground(Runnable task) {
    long start = System.nanoTime();
    return CompletableFuture.runAsync(task, runnable -> new Thread(runnable).start())
        .thenApply(done -> secondsSince(start));
  }

  private void awaitMerges() {
    Polling.await("the end of merges", TIMEOUT)
        .pollInterval(POLL_INTERVAL)
        .during(Duration.ofSeconds(1))
        .until(() -> writer.one(Sql.of("SELECT count() FROM system.merges"), Long.class) == 0);
  }

  /** Waits until the facts include all objects that were stored before a time. */
  private void awaitFacts(String org, long micros) {
    Sql isCurrent = FACTS_NEWER_THAN.bind("org", org).bind("micros", micros);
    Polling.await("the facts of " + org, TIMEOUT)
        .pollInterval(POLL_INTERVAL)
        .until(() -> writer.one(isCurrent, Long.class) > 0);
  }

  private static long countRows(ClickHouseClient client, String table) {
    return client.one(
        Sql.of("SELECT count() FROM {table:Identifier}").bind("table", table), Long.class);
  }

  private long clickHouseMicros() {
    return writer.one(Sql.of("SELECT toUnixTimestamp64Micro(now64(6))"), Long.class);
  }
}
