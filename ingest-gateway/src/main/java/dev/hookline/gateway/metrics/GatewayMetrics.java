package dev.hookline.gateway.metrics;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.gateway.claim.ClaimOutcome;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.respond.WebhookResponse;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The gateway's metrics. Their names start with {@code hookline_gateway_}, except those of the JVM.
 */
public final class GatewayMetrics {

  private static final String PREFIX = "hookline.gateway.";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  public final RefusalCounter refusals = new RefusalCounter(registry);
  public final RefusalLog refusalLog = new RefusalLog();
  public final RecentFailures failures;
  public final Availability availability = new Availability();
  private final Map<String, AtomicLong> lastAccepted = new ConcurrentHashMap<>();

  // Meters are cached by this key, because a lookup in the registry costs more than the update.
  private record ResponseKind(String source, int status, String outcome) {}

  private final Map<ResponseKind, Timer> responses = new ConcurrentHashMap<>();
  private final Map<Class<?>, Counter> outcomes = new ConcurrentHashMap<>();

  private final MultiGauge secretMatches =
      MultiGauge.builder(PREFIX + "secret.last.match.timestamp.seconds")
          .description("when a secret last matched; 0 if not since the gateway started")
          .register(registry);
  private final Counter evictedConnections =
      Counter.builder(PREFIX + "evicted.connections")
          .description("connections that were closed because too many were open")
          .register(registry);
  private volatile double lastClaimSucceeded = Double.NaN;
  private volatile Supplier<Optional<String>> clockError = Optional::empty;

  /** Creates a registry that includes the memory and CPU load of the process. */
  public GatewayMetrics() {
    this(System::nanoTime);
  }

  public GatewayMetrics(LongSupplier nanoTime) {
    failures = new RecentFailures(nanoTime);
    new JvmMemoryMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    // These start at 0, because the status takes a missing counter as unknown.
    registerTimer(new ResponseKind("", 202, WebhookResponse.ACCEPTED));
    registerTimer(new ResponseKind("", 200, WebhookResponse.DUPLICATE));
  }

  /**
   * Registers the gauge that shows whether Redis is available. It is not registered if the gateway
   * keeps its claims in memory.
   *
   * @param responds pings Redis; used after a failed claim, because otherwise the gauge would not
   *     recover until the next delivery, which may be hours away
   */
  public void registerRedis(BooleanSupplier responds) {
    gauge(
        "last.claim.succeeded",
        "1 if Redis responded to the last claim or responds again, else 0",
        () -> lastClaimSucceeded == 0 && responds.getAsBoolean() ? 1 : lastClaimSucceeded);
  }

  public void registerInFlight(InFlightLimiter requests) {
    gauge("in.flight.bytes", "memory reserved for request bodies", requests::usedBytes);
    gauge("in.flight.limit.bytes", "limit of the memory for request bodies", requests::maxBytes);
    gauge("in.flight.requests", "requests being handled", requests::count);
  }

  /** Replaces the gauges that show when each secret last matched. */
  public void registerSecrets(List<MultiGauge.Row<AtomicLong>> rows) {
    secretMatches.register(List.copyOf(rows), true);
  }

  /**
   * Registers one reachability gauge each for Kafka and the outbox, because the readiness probe
   * only shows that at least one of them works.
   */
  public void registerStores(BooleanSupplier outbox, BooleanSupplier kafka) {
    String description = "1 if the store was reachable at the last check";
    gauge("reachable", description, oneIf(outbox), "store", "outbox");
    gauge("reachable", description, oneIf(kafka), "store", "kafka");
  }

  /**
   * Registers the supplier that tells whether a broker has recently refused a record because of its
   * timestamp.
   */
  public void registerClockError(Supplier<Optional<String>> error) {
    clockError = error;
  }

  /** Registers the gauges that show whether the settings file is invalid or needs a restart. */
  public void registerSettings(BooleanSupplier rejected, BooleanSupplier needsRestart) {
    gauge(
        "settings.rejected",
        "1 while the settings file is invalid and older settings are in force",
        oneIf(rejected));
    gauge(
        "settings.restart.needed",
        "1 while the settings file has changes that need a restart",
        oneIf(needsRestart));
  }

  private void gauge(String name, String description, Supplier<Number> value, String... tags) {
    Gauge.builder(PREFIX + name, value).description(description).tags(tags).register(registry);
  }

  private static Supplier<Number> oneIf(BooleanSupplier condition) {
    return () -> condition.getAsBoolean() ? 1 : 0;
  }

  public void recordResponse(String source, WebhookResponse response, Duration latency) {
    ResponseKind kind = new ResponseKind(source, response.status(), response.label());
    responses.computeIfAbsent(kind, this::registerTimer).record(latency);
  }

  private Timer registerTimer(ResponseKind kind) {
    return Timer.builder(PREFIX + "responses")
        .description("responses to deliveries, with their latency")
        .tag("source", kind.source())
        .tag("status", Integer.toString(kind.status()))
        .tag("outcome", kind.outcome())
        .register(registry);
  }

  /** Records the time of receipt of a stored delivery. The gauge keeps the latest time. */
  public void recordStored(String org, String source, Instant at) {
    lastAccepted
        .computeIfAbsent(
            org + ":" + source,
            key -> {
              AtomicLong millis = new AtomicLong();
              Gauge.builder(PREFIX + "last.accepted.timestamp.seconds", millis, m -> m.get() / 1e3)
                  .description("when the newest stored delivery was received")
                  .tags("org", org, "source", source)
                  .register(registry);
              return millis;
            })
        .accumulateAndGet(at.toEpochMilli(), Math::max);
  }

  public void recordEvictedConnection() {
    evictedConnections.increment();
  }

  public void recordClaim(ClaimOutcome outcome) {
    lastClaimSucceeded = outcome instanceof ClaimOutcome.Unavailable ? 0 : 1;
    count(outcome, "claims", "claims of events and batches by outcome", outcome::label);
  }

  public void recordPublish(PublishOutcome outcome) {
    count(outcome, "publishes", "records sent to Kafka by outcome", outcome::label);
  }

  private void count(Object outcome, String name, String description, Supplier<String> label) {
    outcomes
        .computeIfAbsent(
            outcome.getClass(),
            type ->
                Counter.builder(PREFIX + name)
                    .description(description)
                    .tag("outcome", label.get())
                    .register(registry))
        .increment();
  }

  public boolean hasClockError() {
    return clockError.get().isPresent();
  }

  /**
   * Returns the {@code failing} and {@code clock_error} fields for {@code hookline status}. Each is
   * present only while the fault lasts.
   */
  public ObjectNode describeFaults() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    failures.describe().ifPresent(failing -> json.set("failing", failing));
    clockError.get().ifPresent(error -> json.put("clock_error", error));
    return json;
  }

  /** Returns all metrics in Prometheus's text format. */
  public String scrape() {
    return registry.scrape();
  }
}
