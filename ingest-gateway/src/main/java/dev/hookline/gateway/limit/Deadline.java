package dev.hookline.gateway.limit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time by which a request or one of its steps must end. One thread sweeps all deadlines, which
 * costs less than a timer for each, and notices an expiry up to {@link #SWEEP_INTERVAL} late.
 */
public record Deadline(long endNanos) {

  private static final Logger LOG = LoggerFactory.getLogger(Deadline.class);
  private static final Duration SWEEP_INTERVAL = Duration.ofMillis(20);

  private record Watch(Deadline deadline, Future<?> work, Runnable action) {}

  /** It needs no bound, because it holds only the steps that began since the last sweep. */
  private static final BlockingQueue<Watch> ADDED = new LinkedBlockingQueue<>();

  static {
    Thread.ofPlatform().name("deadlines").daemon().start(Deadline::sweepForever);
  }

  public static Deadline in(Duration timeout) {
    return new Deadline(System.nanoTime() + timeout.toNanos());
  }

  /** Runs an action, which must not block, if the work is not done when the deadline has passed. */
  public void onExpiry(Future<?> work, Runnable action) {
    if (!work.isDone()) {
      ADDED.add(new Watch(this, work, action));
    }
  }

  /**
   * Returns a future with the given future's result, or with the fallback if the deadline passes
   * first. The given future is not cancelled.
   */
  public <T> CompletableFuture<T> limit(CompletableFuture<T> future, T fallback) {
    CompletableFuture<T> limited = future.copy();
    onExpiry(limited, () -> limited.complete(fallback));
    return limited;
  }

  /** The remaining time; never negative. */
  public Duration remaining() {
    return Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()));
  }

  public boolean hasPassed() {
    return System.nanoTime() - endNanos >= 0;
  }

  private static void sweepForever() {
    List<Watch> open = new ArrayList<>();
    try {
      while (true) {
        if (open.isEmpty()) {
          open.add(ADDED.take());
        }
        Thread.sleep(SWEEP_INTERVAL);
        ADDED.drainTo(open);
        open.removeIf(watch -> watch.work.isDone() || expire(watch));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean expire(Watch watch) {
    if (!watch.deadline.hasPassed()) {
      return false;
    }
    try {
      watch.action.run();
    } catch (RuntimeException | Error e) {
      LOG.error("a deadline's action failed", e);
    }
    return true;
  }
}
