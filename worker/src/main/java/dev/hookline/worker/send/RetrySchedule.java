package dev.hookline.worker.send;

import dev.hookline.outbox.DestinationQueue.Note;
import dev.hookline.outbox.LeasedMessage;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.MessageState;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Decides what follows an attempt.
 *
 * @param attempts after so many a message has failed
 * @param longest delay between two of them
 * @param probeEvery while the circuit is open
 */
record RetrySchedule(
    long attempts, Duration longest, Duration probeEvery, DestinationConfig.OnUnknown onUnknown) {
  static final Duration LONGEST = Duration.ofHours(1);
  private static final Duration BASE = Duration.ofSeconds(5);
  private static final double MOST_JITTER = 1.25;

  /** Events of the gateway never fail, and should be rows soon after Kafka is back. */
  static RetrySchedule of(String destination, DestinationConfig config) {
    return destination.equals(Message.EVENTS)
        ? new RetrySchedule(
            Long.MAX_VALUE,
            Duration.ofSeconds(10),
            Duration.ofSeconds(1),
            DestinationConfig.OnUnknown.REPEAT)
        : new RetrySchedule(config.attempts(), LONGEST, Duration.ofMinutes(1), config.onUnknown());
  }

  Note after(LeasedMessage message, SendOutcome outcome) {
    int made = message.attempts() + 1;
    MessageState again = made < attempts ? MessageState.PENDING : MessageState.FAILED;
    MessageState state =
        switch (outcome.result()) {
          case CONFIRMED -> MessageState.SENT;
          case GONE -> MessageState.FAILED;
          case REFUSED, FAILED -> again;
          case UNKNOWN -> onUnknown == DestinationConfig.OnUnknown.HOLD ? MessageState.HELD : again;
        };
    double backOff =
        BASE.toMillis()
            * Math.pow(2, made)
            * ThreadLocalRandom.current().nextDouble(1, MOST_JITTER);
    long millis =
        Math.max(Math.min((long) backOff, longest.toMillis()), outcome.retryAfter().toMillis());
    // An abandoned message has already waited for the end of its lease.
    Duration delay = message.abandoned() ? Duration.ZERO : Duration.ofMillis(millis);
    return new Note(message, state, delay, outcome.result().toString(), outcome.detail());
  }
}
