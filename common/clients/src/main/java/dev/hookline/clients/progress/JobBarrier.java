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
 * Waits until the job has written all records that Kafka has at the time of the call. The job
 * writes an event's objects before its row, so afterwards every earlier object has its event.
 */
@FunctionalInterface
public interface JobBarrier {

  /** Waits. After a timeout it returns what it was waiting for, otherwise empty. */
  Optional<String> await() throws InterruptedException;

  /** Follows the job with {@link CatchUp}, and tells {@code progress} how far behind it is. */
  static JobBarrier of(
      Connections connections, Duration timeout, Sleeper sleeper, Consumer<String> progress) {
    return of(connections.kafka(), connections.flink(), timeout, sleeper, progress);
  }

  /** The same, for a caller without a connection to ClickHouse. */
  static JobBarrier of(
      KafkaConfig kafka,
      FlinkClient flink,
      Duration timeout,
      Sleeper sleeper,
      Consumer<String> progress) {
    return () -> {
      try (WebhookLog log = new WebhookLog(kafka)) {
        CatchUp catchUp = new CatchUp(JobProgress.of(log, flink), log.now(), sleeper);
        return catchUp.await(timeout, progress) ? Optional.empty() : Optional.of(catchUp.reason());
      }
    };
  }
}
