package dev.hookline.worker;

import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/**
 * Holds a lock during each round of a task, so that tasks with the same lock never overlap. A round
 * that does not get the lock in time is skipped, with a warning.
 */
final class ExclusiveTask implements PeriodicTask {
  private final Lock lock;
  private final Duration maxWait;
  private final PeriodicTask task;
  private boolean skipped;

  ExclusiveTask(Lock lock, Duration maxWait, PeriodicTask task) {
    this.lock = lock;
    this.maxWait = maxWait;
    this.task = task;
  }

  @Override
  public void runOnce() throws InterruptedException {
    skipped = !lock.tryLock(maxWait.toMillis(), TimeUnit.MILLISECONDS);
    if (skipped) {
      return;
    }
    try {
      task.runOnce();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public String warning() {
    return skipped
        ? "a round was skipped, because the tasks of this connection must not overlap"
        : task.warning();
  }

  @Override
  public void close() {
    task.close();
  }
}
