package dev.hookline.standalone.supervisor;

import dev.hookline.clients.Backoff;
import dev.hookline.config.Periodic;
import dev.hookline.standalone.servers.ManagedService;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Restarts processes that die unexpectedly. The first restart is immediate, and a failed restart is
 * retried indefinitely with an exponential backoff from 1 to 30 seconds. Each process has its own
 * thread, because a restart waits until the process responds, which may depend on another process
 * that has also died.
 */
final class Watchdog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
  private static final long SHUTDOWN_TIMEOUT_SECONDS = 5;
  private static final long INTERRUPT_TIMEOUT_SECONDS = 30;

  private final Set<String> restarting = ConcurrentHashMap.newKeySet();
  private final Set<String> stopped = ConcurrentHashMap.newKeySet();
  private final Set<String> expectedDeaths = ConcurrentHashMap.newKeySet();
  private final Predicate<String> mustStayStopped;
  private final Runnable onChange;
  private final ScheduledExecutorService threads;
  private volatile boolean stopping;

  /**
   * Starts watching the services.
   *
   * @param mustStayStopped whether the process with a given name must be killed and not restarted
   * @param onChange called when a process dies, is stopped, or is up again. If it throws, as on a
   *     full disk, it is called again until it succeeds.
   */
  Watchdog(List<ManagedService> services, Predicate<String> mustStayStopped, Runnable onChange) {
    this.mustStayStopped = mustStayStopped;
    this.onChange = onChange;
    this.threads =
        Executors.newScheduledThreadPool(
            services.size(),
            task -> {
              Thread thread = new Thread(task, "watch");
              thread.setDaemon(true);
              return thread;
            });
    for (ManagedService service : services) {
      Periodic.schedule(threads, CHECK_INTERVAL, new Restarter(service)::check);
    }
  }

  /** Returns whether a process has died and is not yet ready again. */
  boolean isRestarting(String name) {
    return restarting.contains(name);
  }

  /** Returns whether a process is being kept stopped. */
  boolean isStopped(String name) {
    return stopped.contains(name);
  }

  /** Announces that a process is about to be killed, so that its next restart logs no warning. */
  void expectDeath(String name) {
    expectedDeaths.add(name);
  }

  /** Stops watching. A restart in progress is abandoned. */
  @Override
  public void close() {
    stopping = true;
    threads.shutdown();
    try {
      if (!threads.awaitTermination(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        threads.shutdownNow();
        if (!threads.awaitTermination(INTERRUPT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
          LOG.warn(
              "a restart has not ended within {} s; stopping without it",
              INTERRUPT_TIMEOUT_SECONDS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Restarts one process. Used by one thread at a time. */
  private final class Restarter {
    private final ManagedService service;
    private int failures;
    private long notBeforeNanos;
    private boolean reportFailed;

    Restarter(ManagedService service) {
      this.service = service;
    }

    void check() {
      if (reportFailed) {
        report();
      }
      restartIfDead();
    }

    private void report() {
      try {
        onChange.run();
        reportFailed = false;
      } catch (RuntimeException e) {
        if (!reportFailed) {
          LOG.warn("cannot record the state of {}: {}", service.name(), e.getMessage());
        }
        reportFailed = true;
      }
    }

    private void restartIfDead() {
      if (!stopping && mustStayStopped.test(service.name())) {
        keepStopped();
        return;
      }
      if (stopping || service.isAlive()) {
        return;
      }
      if (stopped.remove(service.name())) {
        restarting.add(service.name());
        report();
      } else if (restarting.add(service.name())) {
        LOG.atLevel(restartLevel()).log("{} died; restarting it", service.name());
        report();
      }
      if (failures > 0 && System.nanoTime() - notBeforeNanos < 0) {
        return;
      }
      try {
        service.restart();
        failures = 0;
        restarting.remove(service.name());
        LOG.atLevel(restartLevel()).log("{} is up again (pid {})", service.name(), service.pid());
        expectedDeaths.remove(service.name());
        report();
      } catch (RuntimeException e) {
        Duration backoff = BACKOFF.after(++failures);
        notBeforeNanos = System.nanoTime() + backoff.toNanos();
        if (!stopping) {
          LOG.warn(
              "{} did not start; next attempt in {} s: {}",
              service.name(),
              backoff.toSeconds(),
              e.getMessage());
        }
      }
    }

    private Level restartLevel() {
      return expectedDeaths.contains(service.name()) ? Level.INFO : Level.WARN;
    }

    private void keepStopped() {
      try {
        if (service.isAlive()) {
          service.kill();
        }
        if (stopped.add(service.name())) {
          LOG.warn(
              "{} stays stopped, for 'hookline recover' or while the disk is full", service.name());
          report();
        }
      } catch (RuntimeException e) {
        LOG.warn("{} did not stop: {}", service.name(), e.getMessage());
      }
    }
  }
}
