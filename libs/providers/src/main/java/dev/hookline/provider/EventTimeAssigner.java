package dev.hookline.provider;

import dev.hookline.provider.NormalizedEvent.EventTime;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * Assigns the event time and the late flag. Uses only the payload's time and the time of receipt.
 */
public record EventTimeAssigner(Lateness lateness) implements Serializable {

  /** A payload time further than this after the receipt counts as a clock error. */
  public static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

  public EventTimeAssigner {
    Objects.requireNonNull(lateness, "lateness");
  }

  /** Assigns the time. Without a payload time, it uses the time of receipt. */
  public EventTime assign(Optional<Instant> payloadTime, Instant receivedAt) {
    if (payloadTime.isEmpty()) {
      return new EventTime(Instant.EPOCH, receivedAt, EventTimeSource.RECEIVED, false);
    }
    Instant time = payloadTime.get();
    EventTimeSource source =
        time.isAfter(receivedAt.plus(MAX_CLOCK_SKEW))
            ? EventTimeSource.FUTURE
            : EventTimeSource.PAYLOAD;
    return new EventTime(time, time, source, lateness.isLate(time, receivedAt));
  }
}
