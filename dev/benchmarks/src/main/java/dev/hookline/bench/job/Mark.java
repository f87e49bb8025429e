package dev.hookline.bench.job;

import dev.hookline.bench.BenchFailure;
import dev.hookline.standalone.flink.FlinkCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** How many events a job had processed at some time. */
record Mark(long events, long nanos) {
  private static final Duration STALL_LIMIT = Duration.ofMinutes(3);
  private static final long POLL_MILLIS = 200;

  /**
   * Waits for the first count that satisfies a condition. A count moves in steps, so only the
   * moment of a step is an exact mark.
   *
   * @throws BenchFailure if the job has failed, or the count stands for 3 minutes
   */
  static Mark await(FlinkCluster flink, LongSupplier count, Predicate<Mark> reached)
      throws InterruptedException {
    Mark last = new Mark(count.getAsLong(), System.nanoTime());
    while (!reached.test(last)) {
      Thread.sleep(POLL_MILLIS);
      long events = count.getAsLong();
      if (events > last.events) {
        last = new Mark(events, System.nanoTime());
      } else if (System.nanoTime() - last.nanos > STALL_LIMIT.toNanos()) {
        throw new BenchFailure("the job stands at " + events + " events; see " + flink.log());
      }
    }
    Optional<String> failure = flink.rest().latestFailure().value();
    if (failure.isPresent()) {
      throw new BenchFailure("the job has restarted: " + failure.get());
    }
    return last;
  }

  double perSecondSince(Mark before) {
    if (events == before.events) {
      throw new BenchFailure("one checkpoint covered the whole measurement; use more events");
    }
    return (events - before.events) * 1e9 / (nanos - before.nanos);
  }
}
