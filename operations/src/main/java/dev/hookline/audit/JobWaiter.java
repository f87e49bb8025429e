package dev.hookline.audit;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.progress.CatchUp;
import dev.hookline.clients.progress.JobProgress;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits until the job has written all rows for the given offset ranges, including the hourly
 * windows. It first waits until the job has processed the offsets (see {@link CatchUp}), then long
 * enough for the windows to fire and be flushed, and finally until two consecutive row counts are
 * equal. Not thread-safe.
 */
public final class JobWaiter {

  /**
   * The time between two row counts. If the job splits a flush into two inserts, this is long
   * enough for both to arrive.
   */
  private static final Duration COUNT_INTERVAL = Duration.ofSeconds(1);

  private final JobProgress job;
  private final Supplier<String> counts;
  private final Sleeper sleeper;
  private final Duration firingAndFlush;
  private final Consumer<String> progress;
  private String reason = "not checked yet";
  private @Nullable String lastCounts;

  /**
   * Creates a waiter that polls the job's progress and the row counts.
   *
   * @param counts returns a text that changes when the row counts change
   * @param firingAndFlush how long the job may hold a changed hourly window before it writes it
   * @param progress receives the current step
   */
  public JobWaiter(
      JobProgress job,
      Supplier<String> counts,
      Sleeper sleeper,
      Duration firingAndFlush,
      Consumer<String> progress) {
    this.job = job;
    this.counts = counts;
    this.sleeper = sleeper;
    this.firingAndFlush = firingAndFlush;
    this.progress = progress;
  }

  /**
   * Waits until the rows are written. Returns false on a timeout, in which case {@link #reason}
   * says what it was still waiting for.
   */
  public boolean await(OffsetRanges offsets, Duration timeout) throws InterruptedException {
    long deadline = sleeper.nanoTime() + timeout.toNanos();
    CatchUp catchUp = new CatchUp(job, offsets, sleeper);
    do {
      if (!sleeper.pollUntil(deadline, CatchUp.POLL_INTERVAL, () -> hasFired(catchUp))) {
        return false;
      }
      progress.accept("waiting for two equal row counts");
      lastCounts = null;
      if (!sleeper.pollUntil(deadline, COUNT_INTERVAL, this::countsAreStable)) {
        return false;
      }
      // The job may have been restored from an older state meanwhile.
    } while (!hasFired(catchUp));
    return true;
  }

  /** Returns what {@link #await} was last waiting for, as text for the user. */
  public String reason() {
    return reason;
  }

  private boolean hasFired(CatchUp catchUp) {
    if (!catchUp.poll()) {
      reason = catchUp.reason();
      progress.accept(reason);
      return false;
    }
    reason = "waiting for the hourly windows to fire";
    progress.accept(reason);
    return catchUp.sinceFirstCheckpoint().compareTo(firingAndFlush) >= 0;
  }

  private boolean countsAreStable() {
    try {
      String previous = lastCounts;
      lastCounts = counts.get();
      reason = "the rows were still changing: " + previous + ", then " + lastCounts;
      return lastCounts.equals(previous);
    } catch (HooklineException e) {
      reason = e.getMessage();
      return false;
    }
  }
}
