package dev.hookline.outbox.send;

import dev.hookline.outbox.table.LeasedMessage;
import java.util.concurrent.CompletableFuture;

/** Sends messages to one receiver. */
public interface MessageTarget extends AutoCloseable {
  /** How many messages may be in flight. */
  int capacity();

  /**
   * Starts one attempt without blocking. The future completes normally, within the target's
   * timeout.
   */
  CompletableFuture<SendOutcome> send(LeasedMessage message);

  @Override
  void close();
}
