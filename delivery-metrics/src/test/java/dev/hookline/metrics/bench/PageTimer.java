package dev.hookline.metrics.bench;

import static dev.hookline.bench.WebhookSender.ORG;

import dev.hookline.bench.Benchmark;
import dev.hookline.bench.Report;
import dev.hookline.clients.Http;
import dev.hookline.panels.PanelHeader;
import dev.hookline.reports.panel.Panels;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Measures the load time of whole pages, by sending the console the same requests as app.js. */
final class PageTimer {
  private static final int GOAL_MILLIS = 1_000;
  private static final int BROWSER_CONNECTIONS = 6;
  private static final String THREE_MONTHS = "from=2025-12-01&to=2026-03-01";

  private final URI console;
  private final Report report;

  PageTimer(URI console, Report report) {
    this.console = console;
    this.report = report;
  }

  void measure() {
    for (Map.Entry<String, List<PanelHeader>> page :
        PanelHeader.byPage(Panels.all().values()).entrySet()) {
      List<String> panels =
          page.getValue().stream().map(panel -> "panel?name=" + panel.name()).toList();
      measurePage(page.getKey(), panels);
    }
    measurePage("setup", List.of("setup", "assumptions"));
  }

  private void measurePage(String name, List<String> requests) {
    List<List<String>> batches =
        List.of(List.of("choices", "pages"), requests, List.of("pipeline"));
    ExecutorService connections = Executors.newFixedThreadPool(BROWSER_CONNECTIONS);
    Map<String, Double> lastMillis = new ConcurrentHashMap<>();
    try {
      double millis =
          ReadTimer.medianMillis(
              () -> batches.forEach(batch -> sendAll(batch, connections, lastMillis)));
      Map.Entry<String, Double> slowest =
          Collections.max(lastMillis.entrySet(), Map.Entry.comparingByValue());
      report.atMost(
          "page " + name + ", median ms",
          slowest.getValue().isInfinite() ? slowest.getValue() : millis,
          GOAL_MILLIS);
      report.add("  its slowest request, " + slowest.getKey() + ", ms", slowest.getValue());
    } finally {
      connections.shutdown();
    }
  }

  private void sendAll(
      List<String> batch, ExecutorService connections, Map<String, Double> millis) {
    List<CompletableFuture<Void>> responses = new ArrayList<>();
    for (String request : batch) {
      responses.add(
          CompletableFuture.runAsync(() -> millis.put(request, send(request)), connections));
    }
    responses.forEach(CompletableFuture::join);
  }

  /** Returns the milliseconds until the response; infinity for an error, such as a timeout. */
  private double send(String request) {
    long start = System.nanoTime();
    // The console caches by all parameters, so a new value of any parameter avoids its cache.
    String path =
        "/api/%s%sorg=%s&%s&run=%d"
            .formatted(request, request.contains("?") ? "&" : "?", ORG, THREE_MONTHS, start);
    try {
      int status = Http.get(console.resolve(path), Duration.ofMinutes(2)).status();
      return status == 200 ? Benchmark.secondsSince(start) * 1e3 : Double.POSITIVE_INFINITY;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
