package dev.hookline.gateway.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Detects that the gateway keeps answering signed deliveries with 503. Thread-safe.
 *
 * <p>The failures must span 30 s, so a pause or a quick restart of Kafka is not reported. They must
 * also be over a twentieth of the last minute's deliveries, or have no stored event between them,
 * which covers a gateway that gets a delivery only every few minutes.
 */
final class RecentFailures {

  private static final long WINDOW_SECONDS = 60;
  private static final long MIN_SPAN_SECONDS = 30;
  private static final double MAX_FAILED_SHARE = 0.05;

  /** The deliveries of one second. */
  private static final class Bucket {
    final long second;
    long stored;
    long failed;

    Bucket(long second) {
      this.second = second;
    }
  }

  private final LongSupplier nanoTime;
  private final Deque<Bucket> window = new ArrayDeque<>();

  /** The second of the first failure since the last stored event. */
  private Optional<Long> failingSince = Optional.empty();

  private String cause = "";

  /** Takes a monotonic clock, because a wrong wall clock is one of the causes. */
  RecentFailures(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Counts the response to a delivery with a valid signature. A duplicate does not count, because
   * it needs no Kafka. Neither does a 4xx: even a 429 is the sender's fault.
   */
  synchronized void record(WebhookResponse response) {
    if (response.status() == 503) {
      Bucket bucket = currentBucket();
      bucket.failed++;
      failingSince = failingSince.or(() -> Optional.of(bucket.second));
      if (cause.isEmpty() || !response.label().equals(Problem.NOT_CONFIRMED.label())) {
        cause = response.fields().path("detail").asText();
      }
    } else if (response.isStored() && !response.isDuplicate()) {
      currentBucket().stored++;
      failingSince = Optional.empty();
    }
  }

  /** Keeps the publisher's error, which the response does not show to the sender. */
  synchronized void recordCause(String error) {
    cause = error;
  }

  /** Describes the last minute and the last cause; empty unless the failures persist. */
  synchronized Optional<ObjectNode> describe() {
    currentBucket();
    List<Bucket> failures = window.stream().filter(bucket -> bucket.failed > 0).toList();
    if (failures.isEmpty()) {
      return Optional.empty();
    }
    long failed = failures.stream().mapToLong(bucket -> bucket.failed).sum();
    long deliveries = failed + window.stream().mapToLong(bucket -> bucket.stored).sum();
    long last = failures.get(failures.size() - 1).second;
    boolean failsOften =
        last - failures.get(0).second >= MIN_SPAN_SECONDS && failed > deliveries * MAX_FAILED_SHARE;
    boolean failsAlways = last - failingSince.orElse(last) >= MIN_SPAN_SECONDS;
    if (!failsOften && !failsAlways) {
      return Optional.empty();
    }
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    return Optional.of(
        json.put("failed", failed).put("deliveries", deliveries).put("cause", cause));
  }

  /** Moves the window to the present, and returns its newest bucket. */
  private Bucket currentBucket() {
    long now = TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong());
    if (window.isEmpty() || window.getLast().second != now) {
      window.removeIf(bucket -> now - bucket.second >= WINDOW_SECONDS);
      window.addLast(new Bucket(now));
    }
    return window.getLast();
  }
}
