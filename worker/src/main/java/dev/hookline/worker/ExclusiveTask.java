package dev.hookline.worker;

import java.util.concurrent.locks.Lock;

/** Holds a lock during each round of a task, so that tasks with the same lock never overlap. */
record ExclusiveTask(Lock lock, PeriodicTask task) implements PeriodicTask {
  @Override
  public void runOnce() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      task.runOnce();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public String warning() {
    return task.warning();
  }

  @Override
  public void close() {
    task.close();
  }
}
