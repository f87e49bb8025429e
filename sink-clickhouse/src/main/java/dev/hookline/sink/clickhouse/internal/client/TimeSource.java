package dev.hookline.sink.clickhouse.internal.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A monotonic clock that can sleep. Tests replace it with a fake. */
public interface TimeSource {

  /** The system's clock. */
  TimeSource SYSTEM =
      new TimeSource() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public void sleep(Duration duration) throws InterruptedException {
          TimeUnit.NANOSECONDS.sleep(duration.toNanos());
        }
      };

  /** See {@link System#nanoTime()}. */
  long nanoTime();

  /**
   * Sleeps.
   *
   * @throws InterruptedException immediately, if Flink cancels the task
   */
  void sleep(Duration duration) throws InterruptedException;
}
