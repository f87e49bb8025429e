package dev.hookline.cli;

import dev.hookline.clients.ProgressListener;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Shows the current step of an operation that takes more than two seconds. On an interactive
 * terminal it keeps updating one line, with a progress bar if the total is known. Otherwise it logs
 * the step when it changes, and repeats it every ten seconds; {@link Terminal#interactiveProgress}
 * turns that logging off.
 */
public final class Progress implements ProgressListener, AutoCloseable {

  private static final long DELAY_MILLIS = 2000;
  private static final long REDRAW_MILLIS = 250;
  private static final long MAX_SILENCE_SECONDS = 10;
  private static final int BAR_WIDTH = 20;

  /** The current step of the operation. {@code total} is 0 if the amount of work is unknown. */
  private record Step(String text, long done, long total) {}

  private final String operation;
  private final Terminal terminal;
  private final long startedNanos = System.nanoTime();
  private final ScheduledExecutorService ticker =
      Executors.newSingleThreadScheduledExecutor(
          task -> {
            Thread thread = new Thread(task, "progress");
            thread.setDaemon(true);
            return thread;
          });
  private volatile Step step = new Step("", 0, 0);
  private @Nullable String logged;
  private long loggedAtSeconds;

  Progress(String operation, Terminal terminal, boolean logsLines) {
    this.operation = operation;
    this.terminal = terminal;
    if (terminal.isInteractive()) {
      schedule(this::redraw, REDRAW_MILLIS);
    } else if (logsLines) {
      schedule(this::log, DELAY_MILLIS);
    }
  }

  @Override
  public void accept(String text) {
    accept(text, 0, 0);
  }

  @Override
  public void accept(String text, long done, long total) {
    step = new Step(text, done, total);
  }

  /** Returns the elapsed time in whole seconds. */
  public long seconds() {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedNanos);
  }

  private void schedule(Runnable task, long intervalMillis) {
    var unused =
        ticker.scheduleWithFixedDelay(task, DELAY_MILLIS, intervalMillis, TimeUnit.MILLISECONDS);
  }

  private synchronized void redraw() {
    if (!ticker.isShutdown()) {
      Step current = step;
      terminal.showProgress(line(bar(current) + current.text()));
    }
  }

  private void log() {
    String text = step.text();
    if (!text.equals(logged) || seconds() - loggedAtSeconds >= MAX_SILENCE_SECONDS) {
      logged = text;
      loggedAtSeconds = seconds();
      terminal.log(line(text));
    }
  }

  private String line(String text) {
    return operation + (text.isEmpty() ? "" : ": " + text) + " (" + seconds() + " s)";
  }

  private static String bar(Step step) {
    if (step.total() <= 0) {
      return "";
    }
    int filled = (int) Math.min(BAR_WIDTH, BAR_WIDTH * step.done() / step.total());
    return "[" + "#".repeat(filled) + ".".repeat(BAR_WIDTH - filled) + "] ";
  }

  /** Stops reporting, and removes the line from an interactive terminal. */
  @Override
  public synchronized void close() {
    ticker.shutdownNow();
    terminal.clearProgress();
  }
}
