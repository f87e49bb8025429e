package dev.hookline.chaos.checker;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.DeliverySpec.Expectation;
import dev.hookline.simulator.traffic.SenderHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A period in which a gateway's clock was ahead of the senders' by an offset.
 *
 * @param gateway its number, from 1
 */
public record WrongClock(int gateway, Instant from, Instant until, Duration offset) {

  /** A process follows its host's clock with a delay. */
  private static final Duration MAX_DELAY = Duration.ofSeconds(5);

  /**
   * Returns the history with a copy, by the gateway's clock, of each attempt of an event that it
   * may have accepted in this period. {@link RowTimes} then allows either time of receipt.
   */
  public SenderHistory addShiftedAttempts(SenderHistory history) {
    List<Attempt> attempts = new ArrayList<>(history.attempts());
    // A reject has a row for each attempt, so a copy would ask for one more.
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
