package dev.hookline.worker.send;

import dev.hookline.outbox.LeasedMessage;
import java.util.concurrent.CompletableFuture;

/** Sends messages to one receiver. */
public interface Destination extends AutoCloseable {
  /** How many messages may be in flight. */
  int capacity();

  /**
   * Starts one attempt without blocking. The future completes normally, within the destination's
   * timeout.
   */
  CompletableFuture<SendOutcome> send(LeasedMessage message);

  @Override
  void close();
}
