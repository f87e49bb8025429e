package dev.hookline.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.StampedLock;
import org.junit.jupiter.api.Test;

class ExclusiveTaskTest {
  @Test
  void aRoundDuringTheOtherTaskIsSkippedWithAWarning() throws InterruptedException {
    Lock notReentrant = new StampedLock().asWriteLock();
    AtomicInteger rounds = new AtomicInteger();
    PeriodicTask task = new ExclusiveTask(notReentrant, Duration.ZERO, rounds::incrementAndGet);

    new ExclusiveTask(notReentrant, Duration.ZERO, task).runOnce();
    assertThat(rounds).hasValue(0);
    assertThat(task.warning()).contains("skipped");

    task.runOnce();
    assertThat(rounds).hasValue(1);
    assertThat(task.warning()).isEmpty();
  }
}
