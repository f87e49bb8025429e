package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.Wait;
import dev.hookline.clients.flink.FlinkResult;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * Waits for a precondition or an effect of a fault, and throws {@link FaultHadNoEffectException} on
 * a timeout.
 */
public final class Await {

  /** The default timeout, which is long enough for a recovery on a slow machine. */
  static final Duration TIMEOUT = Duration.ofMinutes(5);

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
    Wait wait = new Wait(description, timeout);
    try {
      return wait.untilPresent(
          () -> {
            try {
              Optional<T> result = query.call();
              wait.saw("that it has not happened");
              return result;
            } catch (IOException | RuntimeException e) {
              wait.saw(e);
              return Optional.empty();
            }
          });
    } catch (Wait.TimedOutException e) {
      throw new FaultHadNoEffectException(e.getMessage());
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
