package dev.hookline.chaos.stack;

import dev.hookline.standalone.traffic.Polling;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;

/**
 * One wait of the suite. While it lasts, it regularly prints what it waits for and what it last
 * saw, and a timeout fails with the same two things. The reports come from a thread of their own,
 * so they continue while a query hangs.
 */
public final class Wait {
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(20);
  private static final int MAX_SEEN_LENGTH = 500;

  private final String what;
  private final Duration timeout;
  private final Duration reportInterval;
  private final Consumer<String> output;
  private Duration pollInterval = Duration.ofMillis(50);
  private volatile String lastSeen = "nothing yet";

  /** Thrown if a wait times out. */
  public static final class TimedOutException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private TimedOutException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** An operation that blocks, and ends by itself after the timeout of its wait. */
  public interface Blocking<T, E extends Exception> {
    T run() throws E;
  }

  /**
   * Creates a wait that reports to the standard error stream.
   *
   * @param what completes "waiting for"
   */
  public Wait(String what, Duration timeout) {
    this(
        what,
        timeout,
        REPORT_INTERVAL,
        line -> System.err.printf("%tT %s%n", LocalTime.now(ZoneId.systemDefault()), line));
  }

  Wait(String what, Duration timeout, Duration reportInterval, Consumer<String> output) {
    this.what = what;
    this.timeout = timeout;
    this.reportInterval = reportInterval;
    this.output = output;
  }

  /** Sets the pause between two calls of an expensive query. */
  public Wait pollingEvery(Duration interval) {
    pollInterval = interval;
    return this;
  }

  /**
   * Polls until the query's result passes the test, and returns that result. An exception of the
   * query ends the wait.
   *
   * @throws TimedOutException after the timeout
   */
  public <T> T until(Callable<T> query, Predicate<T> isDone) {
    return poll(
        () -> {
          T result = query.call();
          saw(result);
          return result;
        },
        isDone);
  }

  /** Like {@link #until}, for a query that passes what it finds meanwhile to {@link #saw}. */
  public <T> T untilPresent(Callable<Optional<T>> query) {
    return poll(query, Optional::isPresent).orElseThrow();
  }

  private <T> T poll(Callable<T> query, Predicate<T> isDone) {
    try {
      return during(
          () -> Polling.await(what, timeout).pollInterval(pollInterval).until(query, isDone));
    } catch (ConditionTimeoutException e) {
      throw new TimedOutException(timeoutMessage(), e);
    }
  }

  /** Reports while an operation does its own waiting. It should pass its steps to {@link #saw}. */
  public <T, E extends Exception> T during(Blocking<T, E> operation) throws E {
    long start = System.nanoTime();
    Runnable report =
        () ->
            output.accept(
                "waiting for %s (%d of %d s); last saw: %s"
                    .formatted(
                        what,
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start),
                        timeout.toSeconds(),
                        lastSeen));
    ScheduledExecutorService reporter = Executors.newSingleThreadScheduledExecutor();
    try {
      long millis = reportInterval.toMillis();
      var unused = reporter.scheduleWithFixedDelay(report, millis, millis, TimeUnit.MILLISECONDS);
      return operation.run();
    } finally {
      reporter.shutdownNow();
    }
  }

  /** Records the latest observation. */
  public void saw(Object state) {
    String text = String.valueOf(state);
    lastSeen = text.length() > MAX_SEEN_LENGTH ? text.substring(0, MAX_SEEN_LENGTH) + "..." : text;
  }

  /** Returns the message to fail with after the timeout. */
  public String timeoutMessage() {
    return "timed out after %d s waiting for %s; last saw: %s"
        .formatted(timeout.toSeconds(), what, lastSeen);
  }
}
