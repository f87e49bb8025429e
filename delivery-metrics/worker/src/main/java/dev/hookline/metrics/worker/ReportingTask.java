package dev.hookline.metrics.worker;

import dev.hookline.worker.PeriodicTask;
import java.util.List;
import java.util.function.Supplier;

/**
 * A periodic task that runs an action. Its warning is the first entry of a supplied list of
 * problems.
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
