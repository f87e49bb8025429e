package dev.hookline.bench;

import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.traffic.Polling;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A reading of a growing counter, such as a table's row count, with the {@link System#nanoTime} at
 * which it was taken.
 */
public record CountSample(long count, long nanos) {

  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /**
   * Polls the counter until a sample satisfies the condition, and returns that sample. The
   * condition is tested on the first sample, and then only when the count has grown.
   */
  public static CountSample await(LongSupplier counter, Predicate<CountSample> condition) {
    CountSample sample = take(counter);
    while (!condition.test(sample)) {
      sample = sample.awaitGrowth(counter);
    }
    return sample;
  }

  private static CountSample take(LongSupplier counter) {
    return new CountSample(counter.getAsLong(), System.nanoTime());
  }

  private CountSample awaitGrowth(LongSupplier counter) {
    try {
      return Polling.await("more events", STALL_TIMEOUT)
          .pollInterval(POLL_INTERVAL)
          .until(() -> take(counter), next -> next.count > count);
    } catch (ConditionTimeoutException e) {
      throw HooklineException.error(
          "stalled at " + count + " events; see the logs in target/bench");
    }
  }

  public double secondsSince(CountSample earlier) {
    return (nanos - earlier.nanos) / 1e9;
  }

  /** Returns the growth per second since an earlier sample. */
  public double perSecondSince(CountSample earlier) {
    if (count == earlier.count) {
      throw HooklineException.error("one checkpoint covered the whole measurement; raise --events");
    }
    return (count - earlier.count) / secondsSince(earlier);
  }
}
