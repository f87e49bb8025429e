package dev.hookline.worker;

import dev.hookline.clients.Backoff;
import dev.hookline.clients.HooklineException;
import dev.hookline.outbox.OutboxException;
import dev.hookline.reconciler.api.ApiException;
import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats one task on a thread of its own, so that its failure stops no other task.
 *
 * <p>If a server is unavailable, the same instance is retried, because it may hold outcomes that it
 * has not recorded yet. After any other failure the task is closed and created again.
 */
public final class TaskRunner implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TaskRunner.class);
  private static final Duration MIN_BACKOFF = Duration.ofSeconds(1);
  private static final Duration MIN_BACKOFF_CAP = Duration.ofSeconds(5);

  private final String name;
  private final Supplier<PeriodicTask> factory;
  private final Duration interval;
  private final Duration stopTimeout;
  private final Thread thread;
  private final CountDownLatch stopping = new CountDownLatch(1);
  private volatile TaskStatus status;
  private @Nullable PeriodicTask task;

  /** Starts the thread of a task that {@link #close} interrupts at once. */
  TaskRunner(String name, Supplier<PeriodicTask> factory, Duration interval) {
    this(name, factory, interval, Duration.ZERO);
  }

  /**
   * Starts the thread.
   *
   * @param interval from the end of one round to the start of the next
   * @param stopTimeout how long {@link #close} lets the task finish before it interrupts it
   */
  public TaskRunner(
      String name, Supplier<PeriodicTask> factory, Duration interval, Duration stopTimeout) {
    this.name = name;
    this.factory = factory;
    this.interval = interval;
    this.stopTimeout = stopTimeout;
    status = new TaskStatus(name, TaskStatus.RUNNING, "");
    thread = new Thread(this::run, name);
    thread.start();
  }

  /** Returns the outcome of the last round. */
  public TaskStatus status() {
    return status;
  }

  /**
   * Runs the task until it is stopped. After a failure, the backoff starts at a tenth of the
   * interval (at least 1 s). It doubles up to the interval (at least 5 s).
   */
  private void run() {
    Duration first = Collections.max(List.of(MIN_BACKOFF, interval.dividedBy(10)));
    Backoff backoff = new Backoff(first, Collections.max(List.of(MIN_BACKOFF_CAP, interval)));
    int failures = 0;
    try {
      Duration delay;
      do {
        failures = runOnce() ? 0 : failures + 1;
        delay = failures == 0 ? interval : backoff.after(failures);
      } while (!stopping.await(delay.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      LOG.info("task {} was interrupted", name);
    } finally {
      closeTask();
    }
  }

  private boolean runOnce() throws InterruptedException {
    try {
      task = task == null ? factory.get() : task;
      task.runOnce();
      report(TaskStatus.RUNNING, task.warning());
      return true;
    } catch (HooklineException | OutboxException | ApiException e) {
      report(TaskStatus.FAILING, e.getMessage());
    } catch (RuntimeException | Error e) {
      LOG.error("task {} failed, and is restarted", name, e);
      report(TaskStatus.FAILING, e.getClass().getSimpleName() + "; see the worker's log");
      closeTask();
    }
    return false;
  }

  private void report(String state, String detail) {
    TaskStatus next = new TaskStatus(name, state, detail);
    if (!next.equals(status)) {
      LOG.warn("task {}", next.text());
    }
    status = next;
  }

  private void closeTask() {
    try {
      if (task != null) {
        task.close();
      }
    } catch (RuntimeException e) {
      LOG.warn("task {} did not close cleanly", name, e);
    } finally {
      task = null;
    }
  }

  /** Starts no further round. */
  void stop() {
    stopping.countDown();
  }

  @Override
  public void close() {
    stop();
    try {
      TimeUnit.MILLISECONDS.timedJoin(thread, stopTimeout.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
  }
}
