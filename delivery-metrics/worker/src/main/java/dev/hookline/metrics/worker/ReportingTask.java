package dev.hookline.metrics.worker;

import dev.hookline.worker.PeriodicTask;
import java.util.List;
import java.util.function.Supplier;

/**
 * A task that reports the first of its problems as its warning.
 *
 * @param round does one round of work
 * @param problems returns a message for each problem that an operator should know about
 */
record ReportingTask(Runnable round, Supplier<List<String>> problems) implements PeriodicTask {
  @Override
  public void runOnce() {
    round.run();
  }

  @Override
  public String warning() {
    return problems.get().stream().findFirst().orElse("");
  }
}
