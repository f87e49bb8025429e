package dev.hookline.metrics.worker;

import dev.hookline.clients.Sleeper;
import dev.hookline.factstore.FactStore;
import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Calls {@link FactStore#update} at a limited rate. An update takes some 30 queries, whether it
 * covers one new event or a hundred. A token bucket therefore batches a steady stream of events
 * into fewer updates, while occasional events are processed at once.
 */
final class FactsTask implements PeriodicTask {

  /**
   * How often to poll for new objects. A poll that finds none is cheap, and does not count towards
   * the rate limit.
   */
  static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * The refill interval of the token bucket, and so the time between updates under steady load. An
   * event then reaches the metrics in about 10 seconds, including the Flink checkpoint and the
   * update itself.
   */
  private static final long NANOS_PER_TOKEN = Duration.ofSeconds(7).toNanos();

  private static final int MAX_TOKENS = 10;

  private final BooleanSupplier update;
  private final Sleeper sleeper;
  private long fullAtNanos;

  /** Creates the task. Outside tests, {@code update} is {@link FactStore#update}. */
  FactsTask(BooleanSupplier update, Sleeper sleeper) {
    this.update = update;
    this.sleeper = sleeper;
    this.fullAtNanos = sleeper.nanoTime();
  }

  @Override
  public void runOnce() throws InterruptedException {
    long now = sleeper.nanoTime();
    long untilFull = Math.max(0, fullAtNanos - now);
    long untilOneToken = Math.max(0, untilFull - (MAX_TOKENS - 1) * NANOS_PER_TOKEN);
    sleeper.sleep(Duration.ofNanos(untilOneToken));
    if (update.getAsBoolean()) {
      fullAtNanos = now + untilFull + NANOS_PER_TOKEN;
    }
  }
}
