package dev.hookline.chaos.checker;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.SenderHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A period in which a gateway's clock differed from the senders' clock by an offset.
 *
 * @param gateway the gateway's number, starting at 1
 */
public record WrongClock(int gateway, Instant from, Instant until, Duration offset) {

  /** How long a process may take to notice that its host's clock was changed. */
  private static final Duration MAX_DELAY = Duration.ofSeconds(5);

  /**
   * Returns the history with an extra copy of each attempt that the gateway may have accepted while
   * its clock was wrong. The copy's times are shifted by the offset, so that {@link RowTimeCheck}
   * accepts a time of receipt from either clock.
   */
  public SenderHistory addShiftedAttempts(SenderHistory history) {
    List<Attempt> attempts = new ArrayList<>(history.attempts());
    // Unreadable deliveries are not copied, because each of their attempts needs a row in the
    // rejects, so a copy would require one row too many.
    history.specs().stream()
        .filter(spec -> spec.expectation() == Expectation.ROW)
        .flatMap(spec -> history.attempts(spec.identity()).stream())
        .filter(this::mayBeAffected)
        .map(this::shift)
        .forEach(attempts::add);
    return SenderHistory.of(history.specs(), attempts);
  }

  private boolean mayBeAffected(Attempt attempt) {
    return attempt.gateway() == gateway
        && attempt.outcome() != AttemptOutcome.FAIL
        && attempt.endMillis() >= from.toEpochMilli()
        && attempt.startMillis() <= until.plus(MAX_DELAY).toEpochMilli();
  }

  private Attempt shift(Attempt attempt) {
    return new Attempt(
        attempt.identity(),
        attempt.number(),
        gateway,
        attempt.startMillis() + offset.toMillis(),
        attempt.endMillis() + offset.toMillis(),
        attempt.outcome(),
        attempt.status(),
        attempt.detail());
  }
}
