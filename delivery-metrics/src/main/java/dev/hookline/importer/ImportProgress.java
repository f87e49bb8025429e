package dev.hookline.importer;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reports the current step of an import, and each event that it sends. */
final class ImportProgress {
  private final int steps;
  private final Consumer<String> lines;
  private final long startNanos = System.nanoTime();
  private int startedSteps;
  private long sentEvents;
  private String stepName = "";
  private String timeLeft = "";

  ImportProgress(int steps, Consumer<String> lines) {
    this.steps = steps;
    this.lines = lines;
  }

  void startStep(String name) {
    if (startedSteps > 0) {
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
      long minutesLeft = 1 + seconds * (steps - startedSteps) / startedSteps / 60;
      timeLeft = ", about " + minutesLeft + " min left";
    }
    stepName = name;
    startedSteps++;
    report();
  }

  void countSentEvent() {
    sentEvents++;
    report();
  }

  private void report() {
    lines.accept(
        "%s; step %s of %s, %s events sent%s"
            .formatted(stepName, startedSteps, steps, sentEvents, timeLeft));
  }
}
