package dev.hookline.metrics.bench;

import static dev.hookline.metrics.bench.GeneratedHistory.ORG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CliContext;
import dev.hookline.clients.Http;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.findings.FindingStore;
import dev.hookline.panels.PanelHeader;
import dev.hookline.reports.panel.Panels;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.supervisor.StackSettings;
import dev.hookline.standalone.supervisor.Supervisor;
import dev.hookline.standalone.traffic.Polling;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how long a whole stack takes to compute the facts of a large organisation, and to load
 * each page. No tier runs it; delivery-metrics/docs/metrics-performance.md has the command.
 */
class PagesExperiment {
  private static final long EVENTS = Long.getLong("events", 10_500_000);
  private static final int RUNS = 5;
  private static final int BROWSER_CONNECTIONS = 6;
  private static final String THREE_MONTHS = "from=2025-12-01&to=2026-03-01";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  private static final Sql FACTS_NEWER_THAN =
      Sql.of(
              """
              SELECT count() FROM fact_progress
              WHERE org IN ('', {org:String}) AND toUnixTimestamp64Micro(current_at) > {micros:Int64}""")
          .bind("org", ORG);

  private final ExecutorService connections = Executors.newFixedThreadPool(BROWSER_CONNECTIONS);
  private ClickHouseClient writer;
  private ManagedService worker;
  private URI console;

  @AfterEach
  void closeConnections() {
    connections.shutdownNow();
  }

  @Test
  void theFactsAndThePagesOfALargeOrganisation(@TempDir Path home) throws Exception {
    CliContext context =
        new CliContext(
                System.getenv(), Checkout.root(), Checkout.dist(), home, System.err, System.err)
            .with(StackSettings.OPEN_CONSOLE, "true")
            .withDefault("HOOKLINE_WORKER_HEAP", "1g");
    Path gatewaySettings = Checkout.root().resolve("conf/demo.yaml");
    try (Supervisor stack = Supervisor.start(context, gatewaySettings, context.terminal(false))) {
      writer = stack.requireJob().installation().requireWriter();
      console = stack.installation().console().orElseThrow();
      worker =
          stack.processes().stream()
              .filter(process -> process.name().equals("worker"))
              .findAny()
              .orElseThrow();
      worker.pause();
      new GeneratedHistory(writer).load(EVENTS);
      awaitMerges();

      System.out.println("RESULT events: " + select("count() FROM normalized_events"));
      System.out.println(
          "RESULT all facts from nothing: %d s".formatted(computeFacts().toSeconds()));
      computeFindings();
      for (var page : PanelHeader.byPage(Panels.all().values()).entrySet()) {
        List<String> panels =
            page.getValue().stream().map(panel -> "panel?name=" + panel.name()).toList();
        System.out.println(
            "RESULT page %s, median: %d ms".formatted(page.getKey(), medianMillis(panels)));
      }
    }
  }

  private void awaitMerges() {
    Polling.await("the end of merges", TIMEOUT)
        .pollInterval(POLL_INTERVAL)
        .during(Duration.ofSeconds(1))
        .until(() -> select("count() FROM system.merges") == 0);
  }

  /** Kills the paused worker, and returns how long it takes to restart and compute all facts. */
  private Duration computeFacts() {
    Sql isCurrent = FACTS_NEWER_THAN.bind("micros", select("toUnixTimestamp64Micro(now64(6))"));
    long start = System.nanoTime();
    worker.kill();
    Polling.await("the facts", TIMEOUT)
        .pollInterval(POLL_INTERVAL)
        .until(() -> writer.one(isCurrent, Long.class) > 0);
    Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
    assertThat(select("count() FROM fact_scopes FINAL WHERE state = 'failed'")).isZero();
    assertThat(select("count() FROM fact_changes")).isPositive();
    return elapsed;
  }

  /** Computes the findings as of {@link GeneratedHistory#END}, so that the pages show some. */
  private void computeFindings() {
    worker.pause();
    writer.execute(Sql.of("TRUNCATE TABLE findings"));
    new FindingStore(writer).update(ORG, GeneratedHistory.END);
    // Date the findings now. Otherwise the worker would replace them with today's findings, whose
    // weeks have no events.
    writer.execute(
        Sql.of("INSERT INTO findings SELECT * REPLACE (now64(3) AS computed_at) FROM findings"));
    worker.resume();
  }

  /** Loads a page several times, with the same requests as app.js. */
  private long medianMillis(List<String> panels) throws Exception {
    long[] millis = new long[RUNS];
    for (int run = 0; run < RUNS; run++) {
      long start = System.nanoTime();
      getAll(List.of("choices", "pages"));
      getAll(panels);
      getAll(List.of("pipeline"));
      millis[run] = Duration.ofNanos(System.nanoTime() - start).toMillis();
    }
    Arrays.sort(millis);
    return millis[RUNS / 2];
  }

  private void getAll(List<String> requests) throws Exception {
    List<Future<Integer>> statuses =
        requests.stream().map(request -> connections.submit(() -> get(request))).toList();
    for (int i = 0; i < requests.size(); i++) {
      assertThat(statuses.get(i).get()).as(requests.get(i)).isEqualTo(200);
    }
  }

  private int get(String request) throws IOException {
    // The console caches by all parameters, so a new value of any parameter avoids its cache.
    String path =
        "/api/%s%sorg=%s&%s&run=%d"
            .formatted(
                request, request.contains("?") ? "&" : "?", ORG, THREE_MONTHS, System.nanoTime());
    return Http.get(console.resolve(path), Duration.ofMinutes(2)).status();
  }

  private long select(String query) {
    return writer.one(Sql.of("SELECT " + query), Long.class);
  }
}
