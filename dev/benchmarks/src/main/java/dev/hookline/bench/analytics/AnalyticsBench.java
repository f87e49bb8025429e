package dev.hookline.bench.analytics;

import static dev.hookline.bench.analytics.GeneratedHistory.ORG;

import dev.hookline.bench.Benchmark;
import dev.hookline.bench.CpuTimes;
import dev.hookline.bench.GcLog;
import dev.hookline.bench.WebhookSender;
import dev.hookline.bench.sink.BareInserter;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.simulator.traffic.Polling;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.supervisor.Supervisor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the facts and the panels in a whole stack, on the history of a large organisation. */
@Command(
    name = "analytics",
    description = {
      "Measure how fresh the facts are, what they cost, and the panels.",
      "It loads two years of 480 people and 200 repositories, and later a monorepo."
    })
public final class AnalyticsBench extends Benchmark {
  private static final int SERVICES = 50;

  private static final int DEPLOYMENTS = 11;

  /** The size of an average repository of the default history. */
  private static final int SMALL_PULL_REQUESTS = 750;

  private static final Duration IDLE_TIME = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  private static final Sql INSERT_CATALOG =
      Sql.of(
          "INSERT INTO catalogs (org, document, version) SELECT {org:String}, {document:String}, 1");
  private static final Sql FACTS_NEWER_THAN =
      Sql.of(
          "SELECT count() FROM fact_progress WHERE toUnixTimestamp64Micro(current_at) > {micros:Int64}");
  private static final Sql FAILED_SCOPES =
      Sql.of("SELECT count() FROM fact_scopes FINAL WHERE state = 'failed'");
  private static final Sql SCOPE_WRITTEN_SINCE =
      Sql.of(
          """
          SELECT count() FROM fact_scopes FINAL
          WHERE scope = {scope:String} AND state = 'written' AND version > {micros:UInt64}""");
  private static final Sql DEPLOYED_CHANGES =
      Sql.of("SELECT count(deployed_at) FROM v_changes WHERE repo_id = {repository:UInt64}");

  @Option(names = "--events", paramLabel = "N", description = "Approximate number of events.")
  private long events = 10_500_000;

  @Option(names = "--monorepo", paramLabel = "N", description = "Pull requests of the monorepo.")
  private long monorepoSize = 100_000;

  private final TrunkRepository smallRepository = new TrunkRepository("small", 1, 1);
  private final TrunkRepository monorepo = new TrunkRepository("monorepo", 2, SERVICES);
  private ClickHouseClient writer;
  private ClickHouseClient analyst;
  private ManagedService worker;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--events", events, 10_000);
    requireAtLeast("--monorepo", monorepoSize, 2);
    try (Supervisor stack = startStack(directory)) {
      Installation installation = stack.installation();
      writer = installation.requireWriter();
      analyst = installation.analyst();
      worker =
          stack.processes().stream()
              .filter(process -> process.name().equals("worker"))
              .findAny()
              .orElseThrow();
      DeploymentProbe probe =
          new DeploymentProbe(smallRepository, new WebhookSender(installation), analyst);

      worker.pause();
      load((EmbeddedClickHouse) stack.clickHouse());
      measureAllFacts();
      progress("reading the panels, the search and the pages");
      awaitMerges();
      new ReadTimes(analyst, report).measure();
      measureFreshness(probe);
      measureIdle(stack.clickHouse().pid());
      measureMonorepo(probe, GcLog.start(worker.pid(), directory.log("worker-gc")));
    }
  }

  private void load(EmbeddedClickHouse clickHouse) throws IOException, InterruptedException {
    progress("loading the history");
    try (BareInserter inserter =
        new BareInserter(clickHouse.httpUrl(), clickHouse.writerPassword(), writer.database())) {
      new GeneratedHistory(writer).load(events, inserter);
    }
    try (ObjectInserter objects = new ObjectInserter(writer, "")) {
      smallRepository.shipUpTo(SMALL_PULL_REQUESTS, SMALL_PULL_REQUESTS, objects);
      // A new repository or catalog changes all scopes, so both must be known from the start.
      monorepo.shipUpTo(1, monorepoSize, objects);
    }
    writer.execute(INSERT_CATALOG.bind("org", ORG).bind("document", monorepo.catalog()));
    awaitMerges();
    report.add("events", (double) countRows(writer, "normalized_events"));
  }

  /** Kills the paused worker. The time includes the worker's restart. */
  private void measureAllFacts() {
    progress("computing all facts");
    long loadedMicros = clickHouseMicros();
    long start = System.nanoTime();
    worker.kill();
    await("all facts", FACTS_NEWER_THAN.bind("micros", loadedMicros));
    report.atMost("all facts from nothing, s", secondsSince(start), 120);
    if (queryLong(writer, FAILED_SCOPES) > 0) {
      throw HooklineException.error("some facts cannot be computed; see " + worker.log());
    }
    for (String view : List.of("v_pull_requests", "v_deployments", "v_workflow_runs")) {
      report.add("rows of " + view, (double) countRows(analyst, view));
    }
  }

  private void measureFreshness(DeploymentProbe probe) throws InterruptedException {
    progress("deploying");
    probe.measure(); // warms up the gateway and the job
    List<Double> seconds = new ArrayList<>();
    while (seconds.size() < DEPLOYMENTS) {
      seconds.add(probe.measure());
    }
    report.atMost("from a deployment's 2xx to v_changes, median, s", percentile(seconds, 50), 3);
    report.add("from a deployment's 2xx to v_changes, slowest, s", Collections.max(seconds));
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
   * Lets the worker find the whole monorepo at once, and deploys the small repository meanwhile.
   */
  private void measureMonorepo(DeploymentProbe probe, GcLog gcLog)
      throws IOException, InterruptedException {
    progress("loading the monorepo");
    long pid = worker.pid();
    worker.pause();
    try (ObjectInserter objects = new ObjectInserter(writer, "")) {
      monorepo.shipUpTo(monorepoSize, monorepoSize, objects);
    }
    awaitMerges();
    progress("computing the monorepo");
    Sql written =
        SCOPE_WRITTEN_SINCE
            .bind("scope", "delivery/github:" + monorepo.id())
            .bind("micros", clickHouseMicros());
    long start = System.nanoTime();
    worker.resume();
    CompletableFuture<Double> monorepoSeconds =
        CompletableFuture.supplyAsync(
            () -> {
              await("the facts of the monorepo", written);
              return secondsSince(start);
            },
            task -> new Thread(task).start());
    List<Double> seconds = new ArrayList<>();
    do {
      seconds.add(probe.measure());
      if (!worker.isAlive() || worker.pid() != pid) {
        throw HooklineException.error("the worker died of the monorepo; see " + worker.log());
      }
    } while (!monorepoSeconds.isDone());
    report.atMost("monorepo: all its facts, s", monorepoSeconds.join(), 15);
    gcLog
        .peakMebibytes()
        .ifPresent(heap -> report.atMost("monorepo: worker's heap, MiB", (double) heap, 1024));
    report.atMost("monorepo: a small repository meanwhile, median, s", percentile(seconds, 50), 3);
    report.add("monorepo: a small repository meanwhile, slowest, s", Collections.max(seconds));
    Sql deployed = DEPLOYED_CHANGES.bind("repository", monorepo.id());
    report.atLeast(
        "monorepo: deployed changes", (double) queryLong(analyst, deployed), (double) monorepoSize);
  }

  private void awaitMerges() {
    Polling.await("the end of merges", TIMEOUT)
        .pollInterval(POLL_INTERVAL)
        .during(Duration.ofSeconds(1))
        .until(() -> queryLong(writer, Sql.of("SELECT count() FROM system.merges")) == 0);
  }

  private void await(String what, Sql countQuery) {
    Polling.await(what, TIMEOUT)
        .pollInterval(POLL_INTERVAL)
        .until(() -> queryLong(writer, countQuery) > 0);
  }

  private static long countRows(ClickHouseClient client, String table) {
    return queryLong(client, Sql.of("SELECT count() FROM {table:Identifier}").bind("table", table));
  }

  private long clickHouseMicros() {
    return queryLong(writer, Sql.of("SELECT toUnixTimestamp64Micro(now64(6))"));
  }
}
