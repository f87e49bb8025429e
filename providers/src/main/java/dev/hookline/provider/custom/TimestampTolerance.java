package dev.hookline.provider.custom;

import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.SignatureError;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Protects a custom source against replays by refusing requests whose timestamp is not recent. */
final class TimestampTolerance {

  /** The maximum clock skew between sender and gateway, in either direction. */
  private static final Duration TOLERANCE = Duration.ofMinutes(5);

  private TimestampTolerance() {}

  /**
   * Returns an error if the timestamp is missing, unreadable or too far from the gateway's clock.
   */
  static Optional<SignatureError> check(
      Selector timestamp, RequestHeaders headers, Supplier<Fields> body, Instant receivedAt) {
    Optional<String> text = timestamp.read(headers, body);
    Optional<Instant> signedAt = text.flatMap(Timestamps::parseAny);
    if (signedAt.isEmpty()) {
      String problem =
          text.isEmpty() ? " is missing" : " must be ISO 8601, or the seconds since 1970";
      return Optional.of(SignatureError.malformed(timestamp + problem));
    }
    Duration skew = Duration.between(receivedAt, signedAt.get());
    if (skew.abs().compareTo(TOLERANCE) <= 0) {
      return Optional.empty();
    }
    String message =
        "%s is %d s %s the gateway's clock, at most %d s are accepted; check both clocks"
            .formatted(
                timestamp,
                skew.abs().toSeconds(),
                skew.isNegative() ? "behind" : "ahead of",
                TOLERANCE.toSeconds());
    return Optional.of(new SignatureError(message, /* isStale= */ true));
  }
}
