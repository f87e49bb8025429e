package dev.hookline.metrics.worker;

import dev.hookline.clients.Sleeper;
import dev.hookline.factstore.FactStore;
import dev.hookline.worker.PeriodicTask;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Updates the small scopes at a limited rate. An update takes some 30 queries, whether it has one
 * new event or a hundred. So a token bucket makes a steady stream of events share its updates,
 * while occasional events do not wait.
 */
final class FactsTask implements PeriodicTask {

  /** A round without new objects is one query of ClickHouse's metadata, and takes no token. */
  static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** With a checkpoint and the update itself, an event reaches the metrics within 10 seconds. */
  private static final long NANOS_PER_TOKEN = Duration.ofSeconds(7).toNanos();

  private static final int MAX_TOKENS = 10;

  private final BooleanSupplier update;
  private final Sleeper sleeper;
  private long fullAtNanos;

  /** Takes {@link FactStore#update}. */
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
