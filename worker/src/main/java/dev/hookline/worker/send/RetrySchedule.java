package dev.hookline.worker.send;

import dev.hookline.alerts.DestinationConfig;
import dev.hookline.clients.Backoff;
import dev.hookline.outbox.DestinationQueue.Attempt;
import dev.hookline.outbox.LeasedMessage;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.MessageState;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Computes the state and the backoff that follow an attempt.
 *
 * @param maxAttempts the number of attempts after which a message fails
 * @param maxBackoff the maximum delay between two attempts
 * @param probeInterval the delay between two attempts while the circuit is open
 */
record RetrySchedule(
    long maxAttempts,
    Duration maxBackoff,
    Duration probeInterval,
    DestinationConfig.OnUnknown onUnknown,
    boolean retriesRejected) {
  static final Duration MAX_BACKOFF = Duration.ofHours(1);
  private static final long FIRST_BACKOFF_MILLIS = 10_000;
  private static final long MAX_JITTER_MILLIS = 2_500;

  /**
   * Returns the schedule of a destination. Events of the gateway should be stored soon after Kafka
   * is back. An event fails only if it is too large: as a pending message it would block rules and
   * imports.
   */
  static RetrySchedule of(String destination, DestinationConfig config) {
    return destination.equals(Message.EVENTS)
        ? new RetrySchedule(
            Long.MAX_VALUE,
            Duration.ofSeconds(10),
            Duration.ofSeconds(1),
            DestinationConfig.OnUnknown.RETRY,
            /* retriesRejected= */ false)
        : new RetrySchedule(
            config.maxAttempts(),
            MAX_BACKOFF,
            Duration.ofMinutes(1),
            config.effectiveOnUnknown(),
            /* retriesRejected= */ true);
  }

  Attempt after(LeasedMessage message, SendOutcome outcome) {
    int attempts = message.attempts() + 1;
    MessageState retryOrFail = attempts < maxAttempts ? MessageState.PENDING : MessageState.FAILED;
    MessageState state =
        switch (outcome.result()) {
          case CONFIRMED -> MessageState.SENT;
          case GONE -> MessageState.FAILED;
          case REJECTED -> retriesRejected ? retryOrFail : MessageState.FAILED;
          case FAILED -> retryOrFail;
          case UNKNOWN ->
              onUnknown == DestinationConfig.OnUnknown.HOLD ? MessageState.HELD : retryOrFail;
        };
    long first = FIRST_BACKOFF_MILLIS + ThreadLocalRandom.current().nextLong(MAX_JITTER_MILLIS);
    Duration backoff = new Backoff(Duration.ofMillis(first), maxBackoff).after(attempts);
    long millis = Math.max(backoff.toMillis(), outcome.retryAfter().toMillis());
    // An abandoned message has already waited for the end of its lease.
    Duration delay = message.abandoned() ? Duration.ZERO : Duration.ofMillis(millis);
    return new Attempt(message, state, delay, outcome.result().toString(), outcome.detail());
  }
}
