package dev.hookline.gateway.metrics;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Detects when the gateway persistently answers correctly signed deliveries with 503. Thread-safe.
 *
 * <p>The failures must span at least 30 s, so that a pause or a quick restart of Kafka is not
 * reported. In addition, either more than 5 % of the last minute's deliveries must have failed, or
 * no event must have been stored between the failures. The second condition covers a gateway that
 * only gets a delivery every few minutes.
 */
public final class RecentFailures {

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

  /** When the first failure since the last stored event occurred, in seconds. */
  private Optional<Long> failingSince = Optional.empty();

  private String cause = "";

  /**
   * Creates a detector. The clock is monotonic, because a wrong wall clock is one of the possible
   * causes of failures.
   */
  RecentFailures(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Counts the response to a correctly signed delivery. Duplicates are ignored because they are
   * answered without Kafka, and 4xx responses, including 429, because the sender causes them.
   */
  public synchronized void record(WebhookResponse response) {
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

  /** Remembers the publisher's error for the status, because the response does not contain it. */
  public synchronized void recordCause(String error) {
    cause = error;
  }

  /**
   * Describes the last minute's failures and their latest cause, or returns empty if the failures
   * are not persistent.
   */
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
