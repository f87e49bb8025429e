package dev.hookline.gateway.http;

import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.WebhookNormalizer;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Limits how many different months an organisation's events have within a sliding window.
 * Thread-safe.
 *
 * <p>Each month of the payloads' times is a partition, which costs the job one insert in each
 * checkpoint, and the events of all organisations wait for these inserts. Events of the last twelve
 * months and events without a time always pass, so a backfill does not block live webhooks.
 */
final class MonthLimit {

  /** Any ten years touch at most eleven calendar years, and so fit into one batch. */
  static final int MAX_MONTHS = 11 * 12;

  /** Longer than the inserts of all these months take, so they do not pile up. */
  static final Duration WINDOW = Duration.ofSeconds(20);

  /** A month whose events arrive for longer than this may be in every checkpoint. */
  static final Duration BURST = Duration.ofSeconds(1);

  /**
   * How many times such a month counts. An event waits for the inserts of up to three checkpoints:
   * the one that is being committed, the one that is sealed, and its own.
   */
  static final int SUSTAINED_WEIGHT = 3;

  /** When the first and the last event of a month passed, in nanoseconds. */
  private record Usage(long first, long last) {
    int weight() {
      return last - first > BURST.toNanos() ? SUSTAINED_WEIGHT : 1;
    }
  }

  private final LongSupplier nanoTime;
  private final Map<String, Map<YearMonth, Usage>> usagesByOrg = new HashMap<>();

  MonthLimit(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Admits all records of one request, or none. A refused request uses up nothing.
   *
   * @return an error response; empty if the records pass
   */
  Optional<WebhookResponse> admit(String org, List<WebhookRecord> records) {
    Set<YearMonth> months = new HashSet<>();
    records.forEach(record -> limitedMonth(record).ifPresent(months::add));
    if (months.size() > MAX_MONTHS) {
      return Optional.of(
          WebhookResponse.problem(
              Problem.TOO_LARGE,
              ("the batch has times in %d different months besides the last twelve, and the limit"
                      + " is %d; send at most ten years in a batch, or correct the source's 'time'")
                  .formatted(months.size(), MAX_MONTHS)));
    }
    if (months.isEmpty() || tryAdd(org, months)) {
      return Optional.empty();
    }
    return Optional.of(
        WebhookResponse.problem(
            Problem.TOO_MANY_MONTHS,
            ("besides the last twelve months, the events of '%s' may have times in %d months at"
                    + " once, or in %d continuously; send again in %d s, and sort a backfill by time")
                .formatted(org, MAX_MONTHS, MAX_MONTHS / SUSTAINED_WEIGHT, WINDOW.toSeconds()),
            Optional.of(WINDOW)));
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

  private static Optional<YearMonth> limitedMonth(WebhookRecord record) {
    YearMonth current = monthOf(record.receivedAt());
    return WebhookNormalizer.payloadTime(record)
        .map(MonthLimit::monthOf)
        .filter(month -> month.isAfter(current) || !month.isAfter(current.minusYears(1)));
  }

  private static YearMonth monthOf(Instant time) {
    return YearMonth.from(time.atOffset(ZoneOffset.UTC));
  }
}
