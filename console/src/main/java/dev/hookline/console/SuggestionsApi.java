package dev.hookline.console;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.reports.panel.KnownNames;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.setup.Suggester;
import dev.hookline.reports.setup.Suggestion;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes suggestions in the background, for one request at a time. No request waits or queues:
 * the page asks again. Thread-safe.
 */
final class SuggestionsApi implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SuggestionsApi.class);
  private static final Duration MIN_LIFETIME = Duration.ofSeconds(30);
  private static final int MAX_ANSWERS = 32;

  /**
   * An answer is cached for this multiple of its compute time, to limit the load of an open page.
   */
  private static final int LIFETIME_FACTOR = 10;

  /**
   * The body of {@code /api/suggestions}.
   *
   * @param filter the organisation and the range, in words
   * @param suggestions null until they are computed, and after a failure
   * @param problem empty unless the computation failed
   */
  record Answer(String filter, @Nullable List<Suggestion> suggestions, String problem) {}

  private record Key(Map<String, String> parameters, String catalog) {}

  private record Computed(Answer answer, Instant staleAt) {}

  private final Cache<Key, Computed> answers =
      Caffeine.newBuilder().maximumSize(MAX_ANSWERS).expireAfterWrite(Duration.ofHours(1)).build();
  private final Semaphore slot = new Semaphore(1);
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Suggester suggester;

  SuggestionsApi(ClickHouseClient analyst) {
    suggester = new Suggester(analyst);
  }

  /**
   * Returns the last answer for the applied catalog, and starts a computation if that answer is
   * stale.
   */
  Answer get(Map<String, String> requested) {
    Map<String, String> parameters = new HashMap<>(requested);
    parameters.keySet().retainAll(Set.of("org", "from", "to", "tz"));
    Map<String, String> yearly = new HashMap<>(parameters);
    yearly.put("period", "year");
    PanelFilter filter =
        PanelFilter.parse(yearly, new KnownNames(suggester.clickhouse()), Instant.now());
    Key key = new Key(parameters, suggester.catalog(filter.org()));
    Computed cached = answers.getIfPresent(key);
    if ((cached == null || cached.staleAt.isBefore(Instant.now())) && slot.tryAcquire()) {
      thread.execute(
          () -> {
            try {
              answers.put(key, compute(filter));
            } finally {
              slot.release();
            }
          });
    }
    return cached == null ? new Answer(filter.toString(), null, "") : cached.answer;
  }

  private Computed compute(PanelFilter filter) {
    long start = System.nanoTime();
    Answer answer;
    try {
      answer = new Answer(filter.toString(), suggester.suggest(filter), "");
    } catch (RuntimeException | StackOverflowError e) {
      // The error may quote an object, so the page does not show it.
      LOG.warn("Cannot compute the suggestions for {}", filter.org(), e);
      answer =
          new Answer(
              filter.toString(), null, "The suggestions are unknown. The console's log says why.");
    }
    long lifetime = Math.max(MIN_LIFETIME.toNanos(), LIFETIME_FACTOR * (System.nanoTime() - start));
    return new Computed(answer, Instant.now().plusNanos(lifetime));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
