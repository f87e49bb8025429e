package dev.hookline.gateway.publish;

import dev.hookline.contract.WebhookRecord;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Stores an event in the outbox if Kafka does not confirm it within a quarter of the time. If both
 * have it in the end, the job drops the copy.
 *
 * @param kafkaIsDown if so, the outbox is asked first
 */
public record OutboxFallbackPublisher(
    EventPublisher kafka, BooleanSupplier kafkaIsDown, OutboxPublisher outbox)
    implements EventPublisher {
  private static final PublishOutcome SLOW = new PublishOutcome.Unknown("no answer yet");

  @Override
  public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
    boolean kafkaFirst = !kafkaIsDown.getAsBoolean();
    if (kafkaFirst && !outbox.isReachable()) {
      return kafka.publish(record, timeout);
    }
    Duration patience = timeout.dividedBy(4);
    // A record that the producer has not taken by then leaves its queue. One that it has taken may
    // still be confirmed.
    CompletableFuture<PublishOutcome> first =
        kafkaFirst ? kafka.publish(record, patience) : outbox.publish(record, timeout);
    EventPublisher second = kafkaFirst ? outbox : kafka;
    return first
        .copy()
        .completeOnTimeout(SLOW, patience.toNanos(), TimeUnit.NANOSECONDS)
        .thenCompose(
            early ->
                early.isStored()
                    ? first
                    : either(first, second.publish(record, timeout.minus(patience))));
  }

  /** The first success; without one, an unknown outcome wins over a failure. */
  private static CompletableFuture<PublishOutcome> either(
      CompletableFuture<PublishOutcome> one, CompletableFuture<PublishOutcome> other) {
    CompletableFuture<PublishOutcome> both =
        one.thenCombine(
            other, (a, b) -> b.isStored() || a instanceof PublishOutcome.Failed ? b : a);
    return one.applyToEither(other, first -> first)
        .thenCompose(first -> first.isStored() ? CompletableFuture.completedFuture(first) : both);
  }

  @Override
  public void close(Duration timeout) {
    outbox.close(timeout);
    kafka.close(timeout);
  }
}
