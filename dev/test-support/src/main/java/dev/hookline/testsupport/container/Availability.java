package dev.hookline.testsupport.container;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Checks once whether tests can use containers: a Docker engine must respond, and have or pull the
 * images. All checks have a timeout.
 */
final class Availability {
  private static final int MAX_REASON_LENGTH = 300;

  private final Callable<ContainerEngine> connect;
  private final Duration responseTimeout;
  private final Duration pullTimeout;
  private final Map<String, Optional<String>> images = new HashMap<>();
  private @Nullable ContainerEngine engine;
  private @Nullable String noEngine;

  /** Creates a check. {@code connect} must return an engine that responds. */
  Availability(Callable<ContainerEngine> connect, Duration responseTimeout, Duration pullTimeout) {
    this.connect = connect;
    this.responseTimeout = responseTimeout;
    this.pullTimeout = pullTimeout;
  }

  /** Why containers of these images cannot run; empty if they can. */
  synchronized Optional<String> unavailableReason(List<String> needed) {
    if (engine == null && noEngine == null) {
      findEngine();
    }
    if (noEngine != null) {
      return Optional.of(noEngine);
    }
    return needed.stream()
        .map(image -> images.computeIfAbsent(image, this::pullIfMissing))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private void findEngine() {
    try {
      engine = within(responseTimeout, connect);
    } catch (TimeoutException e) {
      noEngine = "no Docker engine responds within " + responseTimeout.toSeconds() + " s";
    } catch (ExecutionException e) {
      noEngine = "no Docker engine responds: " + reason(e);
    }
  }

  private Optional<String> pullIfMissing(String image) {
    String cannot = "image " + image + " cannot be pulled";
    try {
      if (within(responseTimeout, () -> engine.has(image))) {
        return Optional.empty();
      }
      // The longer timeout only applies if the engine hangs.
      if (within(pullTimeout.plus(responseTimeout), () -> engine.pull(image, pullTimeout))) {
        return Optional.empty();
      }
      return Optional.of(cannot + ": not done within " + pullTimeout.toSeconds() + " s");
    } catch (TimeoutException e) {
      return Optional.of(cannot + ": the engine does not respond");
    } catch (ExecutionException e) {
      return Optional.of(cannot + ": " + reason(e));
    }
  }

  /** The error in one line. */
  private static String reason(ExecutionException failed) {
    Throwable cause = failed.getCause();
    String text = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    String line = text.strip().replaceAll("\\s+", " ");
    return line.length() <= MAX_REASON_LENGTH ? line : line.substring(0, MAX_REASON_LENGTH) + " …";
  }

  /** Runs it in a thread, and waits up to the timeout. */
  private static <T> T within(Duration timeout, Callable<T> work)
      throws TimeoutException, ExecutionException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread = new Thread(task, "docker-engine-check");
    thread.setDaemon(true);
    thread.start();
    try {
      return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ExecutionException(e);
    } finally {
      task.cancel(true);
    }
  }
}
