package dev.hookline.worker;

import dev.hookline.maintenance.erasure.ErasureService;
import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats all erasures on new rows, because the job does not apply erasures. */
final class ErasureTask implements PeriodicTask {

  /**
   * A shorter interval would be costly, because an application has to compare all objects after one
   * of them was changed.
   */
  static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(ErasureTask.class);

  private final ErasureService erasures;

  ErasureTask(ErasureService erasures) {
    this.erasures = erasures;
  }

  @Override
  public void runOnce() {
    try {
      erasures.sweepNew(step -> {});
    } finally {
      erasures.warnings().forEach(LOG::warn);
    }
  }

  @Override
  public void close() {
    erasures.close();
  }
}
