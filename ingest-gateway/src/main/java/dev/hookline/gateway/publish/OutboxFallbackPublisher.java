package dev.hookline.gateway.publish;

import dev.hookline.contract.WebhookRecord;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Falls back to the outbox if Kafka does not acknowledge an event within a quarter of the timeout.
 * If both store it, the job drops the duplicate.
 *
 * @param kafkaIsDown if true, the outbox is tried first
 */
public record OutboxFallbackPublisher(
    EventPublisher kafka, BooleanSupplier kafkaIsDown, OutboxPublisher outbox)
    implements EventPublisher {
  private static final PublishOutcome STILL_PENDING = new PublishOutcome.Unknown("no response yet");

  @Override
  public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
    boolean kafkaFirst = !kafkaIsDown.getAsBoolean();
    if (kafkaFirst && !outbox.isReachable()) {
      return kafka.publish(record, timeout);
    }
    Duration fallbackDelay = timeout.dividedBy(4);
    // A record that is still queued after this delay is dropped. A record that the producer has
    // accepted may still be acknowledged.
    CompletableFuture<PublishOutcome> first =
        kafkaFirst ? kafka.publish(record, fallbackDelay) : outbox.publish(record, timeout);
    EventPublisher second = kafkaFirst ? outbox : kafka;
    return first
        .copy()
        .completeOnTimeout(STILL_PENDING, fallbackDelay.toNanos(), TimeUnit.NANOSECONDS)
        .thenCompose(
            early ->
                early.isStored()
                    ? first
                    : firstStored(first, second.publish(record, timeout.minus(fallbackDelay))));
  }

  /** Returns the first success. If there is none, an unknown outcome wins over a failure. */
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
