package dev.hookline.gateway.publish;

import dev.hookline.contract.WebhookRecord;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Publishes records durably. Thread-safe. */
public interface EventPublisher {

  /**
   * Publishes one record. Never blocks.
   *
   * @param timeout a record that is still queued after this time is not sent
   * @return a future that never fails; the publisher references the record until it completes
   */
  CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout);

  /** Flushes the remaining records and closes the publisher, within the timeout. */
  void close(Duration timeout);
}
