package dev.hookline.metrics.worker;

import dev.hookline.task.PeriodicTask;
import java.util.List;
import java.util.function.Supplier;

/**
 * Runs a {@link Runnable} as a periodic task, and reports the first problem from a supplier as the
 * task's warning.
 */
final class ReportingTask implements PeriodicTask {
  private final Runnable round;
  private final Supplier<List<String>> problems;

  ReportingTask(Runnable round, Supplier<List<String>> problems) {
    this.round = round;
    this.problems = problems;
  }

  @Override
  public void runOnce() {
    round.run();
  }

  @Override
  public String warning() {
    return problems.get().stream().findFirst().orElse("");
  }
}
