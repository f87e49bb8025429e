package dev.hookline.gateway.limit;

import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Limits the number of different months in the event times that an organisation sends within a
 * sliding window. Thread-safe.
 *
 * <p>The events table is partitioned by the month of the payload's time. Each month in a checkpoint
 * therefore costs the job one insert, and the events of all organisations have to wait for those
 * inserts. Events from the last twelve months and events without a time always pass, so a backfill
 * does not block live webhooks.
 */
public final class MonthLimit {

  /**
   * The maximum number of different months. It allows a batch to span ten years, which can touch
   * eleven calendar years.
   */
  static final int MAX_MONTHS = 11 * 12;

  /**
   * The length of the sliding window. It is longer than the job needs to insert {@link #MAX_MONTHS}
   * months, so that the inserts do not pile up.
   */
  static final Duration WINDOW = Duration.ofSeconds(20);

  /**
   * If a month's events keep arriving for longer than this, the month counts as sustained, because
   * it may then cause an insert in every checkpoint.
   */
  static final Duration BURST = Duration.ofSeconds(1);

  /**
   * A sustained month counts this many times against the limit, because an event waits for the
   * inserts of up to three checkpoints: the one being committed, the one already sealed, and its
   * own.
   */
  static final int SUSTAINED_WEIGHT = 3;

  /** When the first and the last event of a month were admitted, in nanoseconds. */
  private record Usage(long first, long last) {
    int weight() {
      return last - first > BURST.toNanos() ? SUSTAINED_WEIGHT : 1;
    }
  }

  private final LongSupplier nanoTime;
  private final Map<String, Map<YearMonth, Usage>> usagesByOrg = new HashMap<>();

  public MonthLimit(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Admits either all event times of a request or none. A refused request does not count against
   * the limit.
   */
  public void admit(String org, List<Instant> times, Instant receivedAt) throws EarlyResponse {
    YearMonth current = monthOf(receivedAt);
    Set<YearMonth> months =
        times.stream()
            .map(MonthLimit::monthOf)
            .filter(month -> month.isAfter(current) || !month.isAfter(current.minusYears(1)))
            .collect(Collectors.toSet());
    if (months.size() > MAX_MONTHS) {
      throw new EarlyResponse(
          Problem.TOO_LARGE,
          ("the batch has times in %d different months besides the last twelve, and the limit"
                  + " is %d; send at most ten years in a batch, or correct the source's 'time'")
              .formatted(months.size(), MAX_MONTHS));
    }
    if (!months.isEmpty() && !tryAdd(org, months)) {
      throw new EarlyResponse(
          WebhookResponse.problem(
              Problem.TOO_MANY_MONTHS,
              ("besides the last twelve months, the events of '%s' may have times in %d months at"
                      + " once, or in %d continuously; send again in %d s, and sort a backfill by time")
                  .formatted(org, MAX_MONTHS, MAX_MONTHS / SUSTAINED_WEIGHT, WINDOW.toSeconds()),
              Optional.of(WINDOW)));
    }
  }

  private synchronized boolean tryAdd(String org, Set<YearMonth> months) {
    long now = nanoTime.getAsLong();
    Map<YearMonth, Usage> usages = new HashMap<>(usagesByOrg.getOrDefault(org, Map.of()));
    usages.values().removeIf(usage -> now - usage.last() >= WINDOW.toNanos());
    for (YearMonth month : months) {
      usages.merge(month, new Usage(now, now), (old, added) -> new Usage(old.first(), now));
    }
    if (usages.values().stream().mapToInt(Usage::weight).sum() > MAX_MONTHS) {
      return false;
    }
    usagesByOrg.put(org, usages);
    return true;
  }

  private static YearMonth monthOf(Instant time) {
    return YearMonth.from(time.atOffset(ZoneOffset.UTC));
  }
}
