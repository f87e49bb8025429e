package dev.hookline.bench.job;

import dev.hookline.bench.BenchException;
import dev.hookline.bench.Benchmark;
import dev.hookline.standalone.flink.FlinkCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;

/** The number of events that a job had processed at a {@link System#nanoTime}. */
record Progress(long events, long nanos) {

  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /**
   * Waits for the first progress that satisfies a condition. The count grows in steps, so only the
   * time of a step is exact.
   *
   * @throws BenchException if the job has failed or stalls
   */
  static Progress await(FlinkCluster flink, LongSupplier count, Predicate<Progress> reached) {
    Progress last = new Progress(count.getAsLong(), System.nanoTime());
    while (!reached.test(last)) {
      last = last.awaitNext(flink, count);
    }
    Optional<String> failure = flink.rest().latestFailure().value().map(latest -> latest.cause());
    if (failure.isPresent()) {
      throw new BenchException("the job has restarted: " + failure.get());
    }
    return last;
  }

  private Progress awaitNext(FlinkCluster flink, LongSupplier count) {
    try {
      return Benchmark.poll("more events", POLL_INTERVAL, STALL_TIMEOUT)
          .until(() -> new Progress(count.getAsLong(), System.nanoTime()), p -> p.events > events);
    } catch (ConditionTimeoutException e) {
      throw new BenchException("the job stalls at " + events + " events; see " + flink.log());
    }
  }

  double perSecondSince(Progress before) {
    if (events == before.events) {
      throw new BenchException("one checkpoint covered the whole measurement; use more --events");
    }
    return (events - before.events) * 1e9 / (nanos - before.nanos);
  }
}
