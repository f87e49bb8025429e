package dev.hookline.chaos.nemesis;

import dev.hookline.clients.flink.FlinkResult;
import dev.hookline.standalone.traffic.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Waits for a precondition or an effect of a fault, and throws {@link FaultHadNoEffectException} on
 * a timeout.
 */
public final class Await {

  /** The default timeout, which is long enough for a recovery on a slow machine. */
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  private Await() {}

  static <T> T value(String description, Callable<Optional<T>> query)
      throws FaultHadNoEffectException, InterruptedException {
    return value(description, TIMEOUT, query);
  }

  /**
   * Polls until the query returns a value, or throws after the timeout. An {@code IOException} or a
   * runtime exception counts as no value yet, because a component may still be starting.
   */
  static <T> T value(String description, Duration timeout, Callable<Optional<T>> query)
      throws FaultHadNoEffectException, InterruptedException {
    AtomicReference<String> lastError = new AtomicReference<>("");
    try {
      return Polling.await(description, timeout)
          .ignoreExceptionsMatching(
              e -> {
                lastError.set(": " + e.getMessage());
                return e instanceof IOException || e instanceof RuntimeException;
              })
          .until(query, Optional::isPresent)
          .orElseThrow();
    } catch (ConditionTimeoutException e) {
      throw new FaultHadNoEffectException(
          "timed out after %d s waiting for %s%s"
              .formatted(timeout.toSeconds(), description, lastError));
    }
  }

  static <T> T reply(String description, Supplier<FlinkResult<T>> request)
      throws FaultHadNoEffectException, InterruptedException {
    return value(description, () -> Optional.of(request.get().orElseThrow()));
  }

  public static void until(String description, Callable<Boolean> condition)
      throws FaultHadNoEffectException, InterruptedException {
    value(description, () -> Optional.of(condition.call()).filter(met -> met));
  }
}
