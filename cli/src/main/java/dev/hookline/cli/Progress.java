package dev.hookline.cli;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the current step of a long operation to the user. It checks every two seconds, and prints
 * a line if the step has changed or the last line is ten seconds old.
 */
public final class Progress implements AutoCloseable {

  private static final long INTERVAL_SECONDS = 2;
  private static final long MAX_SILENCE_SECONDS = 10;

  private final String operation;
  private final Consumer<String> lines;
  private final long startedNanos = System.nanoTime();
  private final ScheduledExecutorService ticker;
  private volatile String step = "";
  private @Nullable String reported;
  private long reportedAtSeconds;

  Progress(String operation, Consumer<String> lines) {
    this.operation = operation;
    this.lines = lines;
    this.ticker =
        Executors.newSingleThreadScheduledExecutor(
            task -> {
              Thread thread = new Thread(task, "progress");
              thread.setDaemon(true);
              return thread;
            });
    var unused =
        ticker.scheduleAtFixedRate(
            this::report, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * Sets the current step.
   *
   * @param newStep a few words, such as {@code kafka}
   */
  public void setStep(String newStep) {
    step = newStep;
  }

  /** Returns the elapsed time in whole seconds. */
  public long seconds() {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedNanos);
  }

  private void report() {
    String current = step;
    if (current.equals(reported) && seconds() - reportedAtSeconds < MAX_SILENCE_SECONDS) {
      return;
    }
    reported = current;
    reportedAtSeconds = seconds();
    lines.accept(operation + (current.isEmpty() ? "" : ": " + current) + " (" + seconds() + " s)");
  }

  /** Stops reporting. */
  @Override
  public void close() {
    ticker.shutdownNow();
  }
}
