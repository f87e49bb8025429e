package dev.hookline.config;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Schedules a periodic task that keeps running after an exception. A plain {@link
 * ScheduledExecutorService} would cancel the task silently.
 */
public final class Periodic {
  private final Runnable task;
  private boolean failing;

  private Periodic(Runnable task) {
    this.task = task;
  }

  /**
   * Runs a task at once, and repeats it until the executor is shut down. Of consecutive failures,
   * only the first is logged.
   *
   * @param delay from the end of one run to the start of the next
   */
  public static void schedule(ScheduledExecutorService executor, Duration delay, Runnable task) {
    var unused =
        executor.scheduleWithFixedDelay(
            new Periodic(task)::runOnce, 0, delay.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void runOnce() {
    try {
      task.run();
      failing = false;
    } catch (RuntimeException | Error e) {
      if (!failing) {
        LoggerFactory.getLogger(Periodic.class).error("a periodic task failed, and is repeated", e);
      }
      failing = true;
    }
  }
}
