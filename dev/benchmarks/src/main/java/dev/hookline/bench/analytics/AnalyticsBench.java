package dev.hookline.bench.analytics;

import static dev.hookline.bench.BenchDatabase.queryLong;
import static dev.hookline.bench.analytics.GeneratedHistory.END;
import static dev.hookline.bench.analytics.GeneratedHistory.ORG;
import static dev.hookline.bench.analytics.GeneratedHistory.SPAN;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.bench.BenchException;
import dev.hookline.bench.Benchmark;
import dev.hookline.bench.CpuTimes;
import dev.hookline.bench.sink.BareInserter;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.gateway.WebhookClient;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.PeopleVisibility;
import dev.hookline.reports.search.Search;
import dev.hookline.schema.Panel;
import dev.hookline.schema.Panels;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.supervisor.Supervisor;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
  private static final int READ_RUNS = 5;
  private static final int READ_GOAL_MILLIS = 150;
  private static final int DEPLOYMENTS = 11;

  /** As many as an average repository of the history has at the default size. */
  private static final int SMALL_PULL_REQUESTS = 750;

  private static final Duration IDLE_TIME = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  @Option(names = "--events", paramLabel = "N", description = "Approximate number of events.")
  private long events = 10_500_000;

  @Option(names = "--monorepo", paramLabel = "N", description = "Pull requests of the monorepo.")
  private long monorepoSize = 100_000;

  private final TrunkRepository small = new TrunkRepository("small", 1, 1);
  private final TrunkRepository monorepo = new TrunkRepository("monorepo", 2, SERVICES);
  private ClickHouseClient writer;
  private ClickHouseClient analyst;
  private ManagedService worker;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--events", events, 10_000);
    requireAtLeast("--monorepo", monorepoSize, 2);
    CliContext context =
        new CliContext(System.getenv(), ROOT, DIST, directory.root(), System.err, System.err)
            .withDefault("HOOKLINE_WORKER_HEAP", "1g"); // the goal, and the heap in a container
    try (Supervisor stack =
        Supervisor.start(context, ROOT.resolve("conf/demo.yaml"), context.terminal(false))) {
      if (stack.jobFailure().isPresent()) {
        throw new BenchException("the job does not run: " + stack.jobFailure().get());
      }
      Installation installation = stack.installation();
      writer = installation.requireWriter();
      analyst = installation.analyst();
      worker =
          stack.processes().stream().filter(p -> p.name().equals("worker")).findAny().orElseThrow();
      String secret = installation.webhookSecret(ORG, GitHubProvider.NAME, context.environment());
      DeploymentProbe probe =
          new DeploymentProbe(small, new WebhookClient(installation.gateway()), secret, analyst);

      worker.pause();
      load((EmbeddedClickHouse) stack.clickHouse());
      measureAllFacts();
      measurePanels();
      measureSearch();
      measureTracePages();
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
      small.shipUpTo(SMALL_PULL_REQUESTS, SMALL_PULL_REQUESTS, objects);
      // A new repository or catalog changes all scopes, so both must be known from the start.
      monorepo.shipUpTo(1, monorepoSize, objects);
    }
    writer.text(
        "INSERT INTO catalogs (org, document, version) SELECT '%s', '%s', 1"
            .formatted(ORG, monorepo.catalog()),
        "TSV");
    awaitMerges();
    report.add("events", (double) queryLong(writer, "SELECT count() FROM normalized_events"));
  }

  /** Kills the paused worker. The time includes its restart by the stack. */
  private void measureAllFacts() {
    progress("computing all facts");
    long loaded = clickHouseMicros();
    long start = System.nanoTime();
    worker.kill();
    await(
        "all facts",
        "SELECT count() FROM fact_progress WHERE toUnixTimestamp64Micro(current_at) > " + loaded);
    report.atMost("all facts from nothing, s", secondsSince(start), 120);
    if (queryLong(writer, "SELECT count() FROM fact_scopes FINAL WHERE state = 'failed'") > 0) {
      throw new BenchException("some facts cannot be computed; see " + worker.log());
    }
    for (String view : List.of("v_pull_requests", "v_deployments", "v_workflow_runs")) {
      report.add("rows of " + view, (double) queryLong(analyst, "SELECT count() FROM " + view));
    }
  }

  /** Reads each panel over the whole history, with the client of the web page. */
  private void measurePanels() {
    progress("reading the panels");
    awaitMerges();
    PanelFilter filter =
        new PanelFilter(ORG, "", 0, "", END.minus(SPAN), END, "week", ZoneId.of("UTC"));
    PanelReader reader = new PanelReader(analyst, PeopleVisibility.HIDDEN);
    for (Panel panel : Panels.all().values()) {
      measureRead("panel " + panel.name(), () -> reader.panel(panel, filter));
    }
  }

  /** Searches for a deployed pull request in each way, and for what most titles have. */
  private void measureSearch() {
    progress("searching");
    JsonNode change =
        analyst
            .query(
                "SELECT issue_keys, repo_name, number, sha, title FROM v_changes WHERE is_live AND number > 0"
                    + " AND notEmpty(issue_keys) AND sha <> '' ORDER BY merged_at DESC, change_key LIMIT 1",
                Map.of())
            .at("/data/0");
    if (change.isMissingNode()) {
      throw new BenchException("no live pull request names an issue; raise --events");
    }
    Map<String, String> searches = new LinkedHashMap<>();
    searches.put("an issue key", change.at("/issue_keys/0").asText());
    searches.put("a pull request", change.get("repo_name").asText() + "#" + change.get("number"));
    searches.put("a commit", change.get("sha").asText().substring(0, 7));
    searches.put("a title", change.get("title").asText());
    searches.put("a frequent letter", "e");
    searches.forEach((kind, text) -> measureRead("search for " + kind, () -> search(text)));
  }

  private void search(String text) {
    if (Search.find(analyst, ORG, text, ZoneId.of("UTC"), END).changes().isEmpty()) {
      throw new BenchException("the search for '" + text + "' finds no change");
    }
  }

  private void measureTracePages() {
    progress("reading the pages of a change, a deployment and an incident");
    TraceCalls.of(analyst).forEach((page, call) -> measureRead("page of one " + page, call));
  }

  private void measureRead(String name, Runnable read) {
    List<Double> seconds = new ArrayList<>();
    while (seconds.size() < READ_RUNS) {
      long start = System.nanoTime();
      read.run();
      seconds.add(secondsSince(start));
    }
    report.atMost(name + ", median ms", median(seconds) * 1e3, READ_GOAL_MILLIS);
  }

  private void measureFreshness(DeploymentProbe probe) throws InterruptedException {
    progress("deploying");
    probe.measure(); // warms up the gateway and the job
    List<Double> seconds = new ArrayList<>();
    while (seconds.size() < DEPLOYMENTS) {
      seconds.add(probe.measure());
    }
    report.atMost("from a deployment's 2xx to v_changes, median, s", median(seconds), 3);
    report.add("from a deployment's 2xx to v_changes, slowest, s", Collections.max(seconds));
  }

  private void measureIdle(long clickHousePid) throws InterruptedException {
    progress("waiting without events");
    awaitMerges();
    long start = System.nanoTime();
    long workerBefore = CpuTimes.nanos(worker.pid());
    long clickHouseBefore = CpuTimes.nanos(clickHousePid);
    Thread.sleep(IDLE_TIME.toMillis());
    double onePercent = (System.nanoTime() - start) / 100.0;
    double ofWorker = (CpuTimes.nanos(worker.pid()) - workerBefore) / onePercent;
    double ofClickHouse = (CpuTimes.nanos(clickHousePid) - clickHouseBefore) / onePercent;
    report.add("without events: CPU of the worker, % of a core", ofWorker);
    report.add("without events: CPU of ClickHouse, % of a core", ofClickHouse);
    report.atMost("without events: CPU of both, % of a core", ofWorker + ofClickHouse, 5);
  }

  /** Lets the worker find the whole monorepo at once, and deploys the small one meanwhile. */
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
    String written =
        "SELECT count() FROM fact_scopes FINAL WHERE scope = 'delivery/github:%d' AND state = 'written' AND version > %d"
            .formatted(monorepo.id(), clickHouseMicros());
    long start = System.nanoTime();
    worker.resume();
    CompletableFuture<Double> took =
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
        throw new BenchException("the worker died of the monorepo; see " + worker.log());
      }
    } while (!took.isDone());
    report.atMost("monorepo: all its facts, s", took.join(), 15);
    gcLog
        .peakMebibytes()
        .ifPresent(heap -> report.atMost("monorepo: worker's heap, MiB", (double) heap, 1024));
    report.atMost("monorepo: a small repository meanwhile, median, s", median(seconds), 3);
    report.add("monorepo: a small repository meanwhile, slowest, s", Collections.max(seconds));
    String deployed = "SELECT count(deployed_at) FROM v_changes WHERE repo_id = " + monorepo.id();
    report.atLeast(
        "monorepo: deployed changes", (double) queryLong(analyst, deployed), (double) monorepoSize);
  }

  private void awaitMerges() {
    poll("the end of merges", POLL_INTERVAL, TIMEOUT)
        .during(Duration.ofSeconds(1))
        .until(() -> queryLong(writer, "SELECT count() FROM system.merges") == 0);
  }

  private void await(String what, String countQuery) {
    poll(what, POLL_INTERVAL, TIMEOUT).until(() -> queryLong(writer, countQuery) > 0);
  }

  private long clickHouseMicros() {
    return queryLong(writer, "SELECT toUnixTimestamp64Micro(now64(6))");
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  private static double median(List<Double> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }
}
