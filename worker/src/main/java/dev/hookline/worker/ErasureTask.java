package dev.hookline.worker;

import dev.hookline.maintenance.erasure.ErasureService;
import java.time.Duration;

/** Repeats all erasures on new rows, because the job does not apply erasures. */
final class ErasureTask implements PeriodicTask {

  /**
   * A shorter interval would be costly, because an application has to compare all objects after one
   * of them was changed.
   */
  static final Duration INTERVAL = Duration.ofMinutes(1);

  private final ErasureService erasures;

  ErasureTask(ErasureService erasures) {
    this.erasures = erasures;
  }

  @Override
  public void runOnce() {
    erasures.sweepNew(step -> {});
  }

  @Override
  public void close() {
    erasures.close();
  }
}
