package dev.hookline.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Reads a page's panels into the cache while the browser still loads its scripts. */
final class Prefetcher implements AutoCloseable {
  private static final Set<String> FILTERS =
      Set.of("org", "team", "repo", "from", "to", "period", "tz");
  private static final ObjectMapper JSON = new ObjectMapper();

  private final PanelApi panels;
  private final AnswerCache cache;
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          2,
          2,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(16),
          new ThreadPoolExecutor.DiscardPolicy());

  Prefetcher(PanelApi panels, AnswerCache cache) {
    this.panels = panels;
    this.cache = cache;
  }

  /** Starts the requests that app.js will make for the parameters of a page's address. */
  void start(Map<String, String> address) {
    inBackground(
        () -> {
          Map<String, String> org =
              address.containsKey("org") ? Map.of("org", address.get("org")) : Map.of();
          JsonNode choices = JSON.readTree(cache.get("choices", org, panels::choices));
          for (var panel :
              PanelApi.pages().getOrDefault(address.getOrDefault("page", "delivery"), List.of())) {
            Map<String, String> parameters = new HashMap<>(address);
            parameters.keySet().retainAll(FILTERS);
            parameters.put("org", choices.get("org").asText());
            parameters.put("name", panel.name());
            inBackground(() -> cache.get("panel", parameters, panels::panel));
          }
          return choices;
        });
  }

  /** A failure is ignored here: the browser's own request reports it. */
  private void inBackground(Callable<?> request) {
    var unused = threads.submit(request);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
