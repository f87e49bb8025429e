package dev.hookline.gateway.metrics;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;

/**
 * Counts refused deliveries by organisation, source and reason. All URLs that are not configured
 * share one entry, so an unauthenticated client can increase a count, but cannot create entries
 * with names of its choice. Thread-safe.
 */
public final class RefusalCounter {

  private record Source(String org, String name) {}

  private record Key(Source source, int status, String reason) {}

  private record Entry(Counter count, AtomicLong lastMillis, Gauge gauge) {}

  private static final Key UNKNOWN_URL =
      new Key(new Source("", ""), Problem.NOT_FOUND.status(), Problem.NOT_FOUND.label());

  private final MeterRegistry registry;
  private final Map<Key, Entry> entries = new LinkedHashMap<>();

  /** The number of 401 responses for each source since its last valid signature. */
  private final Map<Source, Long> consecutive401s = new ConcurrentHashMap<>();

  private BiPredicate<String, String> isConfigured = (org, source) -> false;

  RefusalCounter(MeterRegistry registry) {
    this.registry = registry;
    counter(UNKNOWN_URL); // starts at 0, because the status takes a missing counter as unknown
  }

  /** Sets which organisations and sources are configured, and removes the entries of others. */
  public synchronized void retain(BiPredicate<String, String> isConfigured) {
    this.isConfigured = isConfigured;
    for (Key key : Map.copyOf(entries).keySet()) {
      if (!key.equals(UNKNOWN_URL) && !isConfigured.test(key.source().org(), key.source().name())) {
        Entry removed = entries.remove(key);
        registry.remove(removed.count());
        registry.remove(removed.gauge());
        consecutive401s.remove(key.source());
      }
    }
  }

  /** Counts a refusal. The organisation and the source come from the URL and may be arbitrary. */
  public synchronized void record(String org, String source, WebhookResponse response, Instant at) {
    Key key =
        isConfigured.test(org, source)
            ? new Key(new Source(org, source), response.status(), response.label())
            : UNKNOWN_URL;
    Entry entry = entries.computeIfAbsent(key, this::register);
    entry.count().increment();
    entry.lastMillis().accumulateAndGet(at.toEpochMilli(), Math::max);
    if (key.status() == 401) {
      consecutive401s.merge(key.source(), 1L, Long::sum);
    }
  }

  /**
   * Resets the source's count of consecutive 401s. This is not synchronized, so that a flood of
   * refusals does not delay correctly signed deliveries.
   */
  public void recordValidSignature(String org, String source) {
    consecutive401s.remove(new Source(org, source));
  }

  private static Tags tags(Key key) {
    return Tags.of(
        "org", key.source().org(), "source", key.source().name(), "reason", key.reason());
  }

  private Counter counter(Key key) {
    return registry.counter("hookline.gateway.refusals", tags(key));
  }

  private Entry register(Key key) {
    AtomicLong lastMillis = new AtomicLong();
    return new Entry(
        counter(key),
        lastMillis,
        Gauge.builder(
                "hookline.gateway.last.refusal.timestamp.seconds", () -> lastMillis.get() / 1e3)
            .tags(tags(key))
            .register(registry));
  }

  /** Describes each entry. The entry of the unknown URLs has an empty organisation and source. */
  public synchronized ArrayNode describe() {
    ArrayNode descriptions = JsonNodeFactory.instance.arrayNode();
    entries.forEach(
        (key, entry) ->
            descriptions
                .addObject()
                .put("org", key.source().org())
                .put("source", key.source().name())
                .put("status", key.status())
                .put("reason", key.reason())
                .put("count", (long) entry.count().count())
                .put("last", Instant.ofEpochMilli(entry.lastMillis().get()).toString())
                .put("consecutive_401s", consecutive401s.getOrDefault(key.source(), 0L)));
    return descriptions;
  }
}
