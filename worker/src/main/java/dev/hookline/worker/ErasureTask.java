package dev.hookline.worker;

import dev.hookline.maintenance.erasure.Erasures;
import java.time.Duration;

/** Repeats all erasures on new rows, because the job knows nothing of them. */
record ErasureTask(Erasures erasures) implements Task {

  /** Not shorter, because a changed object makes the fact store compare all scopes. */
  static final Duration INTERVAL = Duration.ofMinutes(1);

  @Override
  public void runOnce() throws InterruptedException {
    erasures.sweepNew(step -> {});
  }

  @Override
  public void close() {
    erasures.close();
  }
}
