package dev.hookline.chaos.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.chaos.checker.StatusSample;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.tables.StatusSampler;
import dev.hookline.clients.Http;
import dev.hookline.config.Periodic;
import dev.hookline.standalone.traffic.HistoryLog;
import dev.hookline.status.Completeness;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * Samples the console's status report every few seconds, and logs each change. The samples are
 * checked later as {@code LiveObservations}.
 */
final class StatusMonitor implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /**
   * The timeout of a status request. It is long because the console waits 5 seconds for each
   * component that does not respond.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
  private final List<StatusSample> samples = new CopyOnWriteArrayList<>();
  private final Consumer<String> progress;
  private String lastLogged = "";

  StatusMonitor(ChaosStack stack, HistoryLog log, Consumer<String> progress) {
    this.progress = progress;
    URI page = URI.create(stack.console().endpoint() + "/api/pipeline");
    StatusSampler sampler = new StatusSampler(() -> read(page), stack.sql(), log::history);
    Periodic.schedule(poller, INTERVAL, () -> add(sampler.sample(Clock.systemUTC())));
  }

  private static Completeness read(URI page) throws IOException {
    Http.Response response = Http.get(page, TIMEOUT);
    if (response.status() != 200) {
      throw new IOException("the console responded with status " + response.status());
    }
    JsonNode completeness = JSON.readTree(response.body()).required("completeness");
    return JSON.treeToValue(completeness, Completeness.class);
  }

  private void add(StatusSample sample) {
    if (poller.isShutdown()) {
      return;
    }
    samples.add(sample);
    String state = sample.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    String line = "the status is " + state + ": " + sample.text();
    // Ignore numbers, so that a changing count is not logged as a change of the status.
    String withoutNumbers = line.replaceAll("[0-9]", "");
    if (!withoutNumbers.equals(lastLogged)) {
      progress.accept(line);
      lastLogged = withoutNumbers;
    }
  }

  List<StatusSample> samples() {
    return List.copyOf(samples);
  }

  @Override
  public void close() {
    poller.shutdownNow();
  }
}
