package dev.hookline.clients.progress;

import dev.hookline.clients.Connections;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.WebhookLog;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Waits until the Flink job has written all records that are in Kafka at the time of the call.
 *
 * <p>The job writes an event's objects, such as a pull request, before the event's own row. So a
 * caller that has read an object can use this barrier to be sure that the event's row exists too.
 */
@FunctionalInterface
public interface JobBarrier {

  /**
   * Waits for the job to catch up.
   *
   * @return empty on success; after a timeout, a text that says what was still pending
   */
  Optional<String> await() throws InterruptedException;

  /** Returns a barrier that polls a {@link CatchUp}, and reports the lag to {@code progress}. */
  static JobBarrier of(
      Connections connections, Duration timeout, Sleeper sleeper, Consumer<String> progress) {
    return of(connections.kafka(), connections.flink(), timeout, sleeper, progress);
  }

  /** Returns a barrier that polls a {@link CatchUp}, for a caller without {@link Connections}. */
  static JobBarrier of(
      KafkaConfig kafka,
      FlinkClient flink,
      Duration timeout,
      Sleeper sleeper,
      Consumer<String> progress) {
    return () -> {
      try (WebhookLog log = new WebhookLog(kafka)) {
        CatchUp catchUp = new CatchUp(JobProgress.of(log, flink), log.now(), sleeper);
        boolean hasCaughtUp =
            sleeper.pollUntil(
                sleeper.nanoTime() + timeout.toNanos(),
                CatchUp.POLL_INTERVAL,
                () -> {
                  boolean isDone = catchUp.poll();
                  progress.accept(isDone ? "the job has caught up" : catchUp.reason());
                  return isDone;
                });
        return hasCaughtUp ? Optional.empty() : Optional.of(catchUp.reason());
      }
    };
  }
}
