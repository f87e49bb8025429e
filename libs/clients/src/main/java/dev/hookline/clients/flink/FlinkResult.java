package dev.hookline.clients.flink;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What Flink replied: a value, or why there is none. A JobManager that is starting, dying or away
 * is an expected state, and no exception.
 *
 * @param value empty when Flink does not answer, refuses, or does not know it yet
 * @param reason why there is no value; empty when there is one
 */
public record FlinkResult<T>(Optional<T> value, String reason) {

  /** Flink's REST API gives the same answer for as long (web.refresh-interval). */
  private static final Duration STEP = Duration.ofMillis(200);

  /** A reply with a value. */
  public static <T> FlinkResult<T> of(T value) {
    return new FlinkResult<>(Optional.of(value), "");
  }

  /** A reply without a value. */
  public static <T> FlinkResult<T> none(String reason) {
    return new FlinkResult<>(Optional.empty(), reason);
  }

  /** This reply, without its value where that is not what is waited for. */
  public FlinkResult<T> filter(Predicate<T> wanted) {
    return value.isEmpty() || wanted.test(value.get()) ? this : none("so far it is " + value.get());
  }

  /** The value, for callers that cannot go on without it. */
  public T orElseThrow() throws IOException {
    return value.orElseThrow(() -> new IOException(reason));
  }

  /**
   * Asks until there is a value, every 200 ms.
   *
   * @param limit for how long at most; it is asked once at least
   * @return the last reply
   */
  public static <T> FlinkResult<T> await(Duration limit, Supplier<FlinkResult<T>> question) {
    long deadline = System.nanoTime() + limit.toNanos();
    FlinkResult<T> reply = question.get();
    while (reply.value().isEmpty() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(STEP.toNanos());
      if (Thread.currentThread().isInterrupted()) {
        return none("interrupted");
      }
      reply = question.get();
    }
    return reply;
  }
}
