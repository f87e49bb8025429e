package dev.hookline.reconciler;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.progress.JobBarrier;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxDatabase;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Waits until every event that the gateway has accepted is stored in ClickHouse. An import or a
 * reconciler would otherwise mistake an event in flight for a missing one, and send it again.
 */
public interface AcceptedEventsWait {

  /**
   * Blocks until the events are stored. Throws a {@link HooklineException} if that takes too long
   * or cannot be confirmed.
   */
  void await() throws InterruptedException;

  /**
   * Returns a wait that gives the job five minutes to catch up with Kafka. The wait fails at once
   * if an outbox is configured and still holds events.
   */
  static AcceptedEventsWait of(
      OutboxConfig outbox, KafkaConfig kafka, FlinkClient flink, Consumer<String> progress) {
    return () -> {
      if (outbox.url().isPresent()) {
        try (OutboxDatabase database = new OutboxDatabase(outbox)) {
          if (new Outbox(database).hasEvents()) {
            throw HooklineException.error(
                "accepted events still wait for Kafka; try again when 'hookline outbox list --to webhook-events' is empty");
          }
        }
      }
      Optional<String> behind =
          JobBarrier.of(kafka, flink, Duration.ofMinutes(5), Sleeper.SYSTEM, progress).await();
      if (behind.isPresent()) {
        throw HooklineException.error(
            "the job is behind, " + behind.get() + "; run 'hookline status'");
      }
    };
  }
}
