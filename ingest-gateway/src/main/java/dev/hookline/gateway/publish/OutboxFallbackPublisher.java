package dev.hookline.gateway.publish;

import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.limit.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/**
 * Publishes to Kafka, and falls back to the outbox if Kafka does not acknowledge an event within a
 * quarter of the timeout. If both end up storing the event, the job drops the duplicate.
 *
 * <p>While Kafka's acknowledgement of such an event is still outstanding, new events go to the
 * outbox first. Otherwise each part of a large batch would wait for Kafka again, and the batch
 * would miss its deadline.
 */
public final class OutboxFallbackPublisher implements EventPublisher {
  private static final PublishOutcome STILL_PENDING = new PublishOutcome.Unknown("no response yet");

  private final EventPublisher kafka;
  private final BooleanSupplier kafkaIsDown;
  private final OutboxPublisher outbox;
  private volatile Future<?> lastOverdue = CompletableFuture.completedFuture(null);

  /** Creates a publisher that also tries the outbox first while {@code kafkaIsDown} is true. */
  public OutboxFallbackPublisher(
      EventPublisher kafka, BooleanSupplier kafkaIsDown, OutboxPublisher outbox) {
    this.kafka = kafka;
    this.kafkaIsDown = kafkaIsDown;
    this.outbox = outbox;
  }

  @Override
  public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
    boolean kafkaIsUp = !kafkaIsDown.getAsBoolean();
    if (kafkaIsUp && !outbox.isReachable()) {
      return kafka.publish(record, timeout);
    }
    boolean kafkaFirst = kafkaIsUp && lastOverdue.isDone();
    Duration fallbackDelay = timeout.dividedBy(4);
    // A record that is still in the Kafka publisher's queue after this delay is not sent. One that
    // the producer has already accepted may still be acknowledged later.
    CompletableFuture<PublishOutcome> first =
        kafkaFirst ? kafka.publish(record, fallbackDelay) : outbox.publish(record, timeout);
    EventPublisher second = kafkaFirst ? outbox : kafka;
    return Deadline.in(fallbackDelay)
        .limit(first, STILL_PENDING)
        .thenCompose(
            early -> {
              if (kafkaFirst && !first.isDone()) {
                lastOverdue = first;
              }
              return early.isStored()
                  ? first
                  : firstStored(first, second.publish(record, timeout.minus(fallbackDelay)));
            });
  }

  /**
   * Returns the first outcome that is a success. If neither succeeds, {@code Unknown} takes
   * precedence over {@code Failed}, because the record may have been stored.
   */
  private static CompletableFuture<PublishOutcome> firstStored(
      CompletableFuture<PublishOutcome> primary, CompletableFuture<PublishOutcome> fallback) {
    CompletableFuture<PublishOutcome> best =
        primary.thenCombine(fallback, OutboxFallbackPublisher::better);
    return primary
        .applyToEither(fallback, earliest -> earliest)
        .thenCompose(
            earliest -> earliest.isStored() ? CompletableFuture.completedFuture(earliest) : best);
  }

  private static PublishOutcome better(PublishOutcome primary, PublishOutcome fallback) {
    return fallback.isStored() || primary instanceof PublishOutcome.Failed ? fallback : primary;
  }

  @Override
  public void close(Duration timeout) {
    outbox.close(timeout);
    kafka.close(timeout);
  }
}
