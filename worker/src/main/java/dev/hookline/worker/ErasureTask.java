package dev.hookline.worker;

import dev.hookline.maintenance.erasure.Erasures;
import java.time.Duration;

/** Repeats all erasures on new rows, because the job does not apply erasures. */
record ErasureTask(Erasures erasures) implements PeriodicTask {

  /**
   * A shorter interval would be costly, because a changed object makes the fact store compare all
   * scopes.
   */
  static final Duration INTERVAL = Duration.ofMinutes(1);

  @Override
  public void runOnce() {
    erasures.sweepNew(step -> {});
  }

  @Override
  public void close() {
    erasures.close();
  }
}
