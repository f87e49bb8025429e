package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the timestamps of a stored event against the senders' history. The time of receipt must
 * lie between the start and the end of a request that may have delivered the event, and {@code
 * event_time} and {@code late} must match {@link EventHours}. The times are comparable because
 * senders and gateways share a clock; {@link WrongClock} handles the exceptions.
 */
final class RowTimeCheck {

  /**
   * How long after the sender's timeout a paused gateway may still read the request. It covers a
   * pause of up to 20 s, plus a margin for a slow machine.
   */
  private static final long MAX_READ_DELAY_MILLIS = 60_000;

  private RowTimeCheck() {}

  /**
   * Returns a message for each wrong timestamp or flag in the row. {@code attempts} are all
   * attempts to deliver the row's event.
   */
  static List<String> errors(DeliverySpec spec, List<Attempt> attempts, EventRow row) {
    List<String> errors = new ArrayList<>();
    long received = row.receivedAtMillis();
    long eventTime = EventHours.eventTime(spec, received);
    if (row.eventTimeMillis() != eventTime) {
      errors.add("event_time is " + time(row.eventTimeMillis()) + "; expected " + time(eventTime));
    }
    if (row.late() != EventHours.isLate(spec, received)) {
      errors.add(
          "late is %s, but it happened %s and was received %s"
              .formatted(row.late(), time(eventTime), time(received)));
    }
    List<Attempt> possible =
        attempts.stream().filter(attempt -> attempt.outcome() != AttemptOutcome.FAIL).toList();
    // NothingInvented reports a row without any possible attempt.
    if (!possible.isEmpty() && possible.stream().noneMatch(attempt -> covers(attempt, received))) {
      errors.add("received at " + received + ", when no attempt was in flight: " + possible);
    }
    return errors;
  }

  private static boolean covers(Attempt attempt, long received) {
    long grace = attempt.outcome() == AttemptOutcome.UNKNOWN ? MAX_READ_DELAY_MILLIS : 0;
    return received >= attempt.startMillis() && received <= attempt.endMillis() + grace;
  }

  private static Instant time(long millis) {
    return Instant.ofEpochMilli(millis);
  }
}
