package dev.hookline.simulator.traffic;

import dev.hookline.clients.gateway.DeliveryResponse;
import dev.hookline.clients.gateway.Outcome;
import dev.hookline.clients.gateway.Request;
import dev.hookline.clients.gateway.WebhookClient;
import dev.hookline.simulator.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.servers.process.BoundedWait;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends deliveries until each has a final answer: 2xx, or 4xx other than 408 and 429. It waits
 * longer before each further attempt, and every attempt goes to the next gateway. The history has
 * each intent before its first attempt, and each attempt with its outcome. No thread waits for an
 * answer. Thread-safe.
 */
public final class Sender implements AutoCloseable {

  /** About 6 minutes. */
  private static final int MOST_ATTEMPTS = 160;

  /** Of a request that must be refused. */
  private static final int MOST_BAD_ATTEMPTS = 5;

  private static final long LEAST_PAUSE_MILLIS = 200;
  private static final long MOST_PAUSE_MILLIS = 3_000;
  private static final int MOST_DOUBLINGS = 4;
  private static final int MOST_DETAIL = 120;

  /** How long a slow machine may take to record an attempt that has ended. */
  private static final Duration RECORDING = Duration.ofSeconds(50);

  private final List<WebhookClient> gateways;
  private final HistoryLog log;
  private final Duration patience;
  private final Map<String, AtomicInteger> numbers = new ConcurrentHashMap<>();
  private final AtomicInteger open = new AtomicInteger();
  private volatile boolean closed;

  /**
   * Makes a sender.
   *
   * @param gateways their base addresses, one or more
   * @param log records what is done; closed by its owner, after this
   */
  public Sender(List<URI> gateways, HistoryLog log) {
    this(gateways, log, WebhookClient.GITHUB_TIMEOUT);
  }

  /**
   * @param patience how long an attempt waits for its answer
   */
  Sender(List<URI> gateways, HistoryLog log, Duration patience) {
    if (gateways.isEmpty()) {
      throw new IllegalArgumentException("gateways must name one or more; got none");
    }
    this.gateways = gateways.stream().map(uri -> new WebhookClient(uri, patience)).toList();
    this.log = log;
    this.patience = patience;
  }

  /**
   * Sends a delivery until it has a final answer.
   *
   * @return whether it has one; false when it was given up after many attempts, or by {@link
   *     #close}. Fails only when the sender itself has failed
   */
  public CompletableFuture<Boolean> deliver(DeliverySpec spec, Request request) {
    log.spec(spec);
    return attempt(spec, request, 1);
  }

  private CompletableFuture<Boolean> attempt(DeliverySpec spec, Request request, int made) {
    if (closed) {
      return CompletableFuture.completedFuture(false);
    }
    open.incrementAndGet();
    int number =
        numbers.computeIfAbsent(spec.identity(), any -> new AtomicInteger()).incrementAndGet();
    int gateway = Math.floorMod(spec.identity().hashCode() + number, gateways.size());
    long start = log.attemptStarts();
    return gateways
        .get(gateway)
        .send(request)
        .thenApply(
            answer -> {
              log.attempt(attempt(spec, number, gateway, start, answer));
              return answer;
            })
        .whenComplete(
            (answer, error) -> {
              log.attemptEnded(start);
              open.decrementAndGet();
            })
        .thenCompose(
            answer -> {
              boolean last = answer.isAcknowledged() || answer.isPermanentFailure();
              int most =
                  spec.expectation() == Expectation.REFUSED ? MOST_BAD_ATTEMPTS : MOST_ATTEMPTS;
              return last || made == most
                  ? CompletableFuture.completedFuture(last)
                  : after(pause(made)).thenCompose(any -> attempt(spec, request, made + 1));
            });
  }

  private static Attempt attempt(
      DeliverySpec spec, int number, int gateway, long start, DeliveryResponse answer) {
    Outcome outcome = Outcome.of(answer.status());
    String body = outcome == Outcome.OK ? "" : answer.body();
    return new Attempt(
        spec.identity(),
        number,
        gateway + 1,
        start,
        System.currentTimeMillis(),
        outcome,
        answer.status(),
        body.length() > MOST_DETAIL ? body.substring(0, MOST_DETAIL) + "…" : body);
  }

  /** Exponential back-off with jitter: between half of the current maximum and the maximum. */
  private static Duration pause(int made) {
    long longest =
        Math.min(MOST_PAUSE_MILLIS, LEAST_PAUSE_MILLIS << Math.min(made - 1, MOST_DOUBLINGS));
    return Duration.ofMillis(longest / 2 + ThreadLocalRandom.current().nextLong(longest / 2 + 1));
  }

  static CompletableFuture<Void> after(Duration pause) {
    return CompletableFuture.runAsync(
        () -> {},
        CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS, Runnable::run));
  }

  /** Starts no further attempt, and returns when every outcome is in the history. */
  @Override
  public void close() {
    closed = true;
    BoundedWait.until(
        "the end of the last attempts", patience.plus(RECORDING), () -> open.get() == 0);
  }
}
