package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.Tables.EventRow;
import dev.hookline.clients.gateway.Outcome;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.Intent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Checks a row's times against its sender's history. The row must have been received during an
 * attempt that can have delivered it. Its hour and its lateness follow from that time. Senders and
 * gateways must share a clock.
 */
final class RowTimes {

  /**
   * A paused gateway may read a request after its sender timed out, and sets the time of receipt
   * when it resumes. No fault lasts longer than 20 s; the rest is for a slow machine.
   */
  private static final long UNREAD_MILLIS = 60_000;

  private RowTimes() {}

  /**
   * Checks one row.
   *
   * @param attempts all of its identity; it is unknown which of them delivered it
   * @return what is wrong, a text each
   */
  static List<String> wrong(Intent intent, List<Attempt> attempts, EventRow row) {
    List<String> texts = new ArrayList<>();
    long received = row.receivedAtMillis();
    long eventTime = EventHours.eventTime(intent, received);
    if (row.eventTimeMillis() != eventTime) {
      texts.add(
          "its event_time must be %s and is %s"
              .formatted(time(eventTime), time(row.eventTimeMillis())));
    }
    boolean late = EventHours.isLate(intent, received);
    if (row.late() != late) {
      texts.add(
          "happened %s, received %s: late must be %s and is %s"
              .formatted(time(eventTime), time(received), late, row.late()));
    }
    List<Attempt> possible =
        attempts.stream().filter(one -> one.outcome() != Outcome.FAIL).toList();
    // NothingInvented reports a row that no attempt can have delivered.
    if (!possible.isEmpty() && possible.stream().noneMatch(one -> mayHaveCome(received, one))) {
      texts.add(
          "received %s, while none of its attempts was in flight: %s"
              .formatted(time(received), spans(possible)));
    }
    return texts;
  }

  private static boolean mayHaveCome(long received, Attempt attempt) {
    return received >= attempt.startMillis() && received <= latest(attempt);
  }

  private static long latest(Attempt attempt) {
    return attempt.outcome() == Outcome.UNKNOWN
        ? attempt.endMillis() + UNREAD_MILLIS
        : attempt.endMillis();
  }

  private static String spans(List<Attempt> attempts) {
    return attempts.stream()
        .map(
            one ->
                "%s to %s %s".formatted(time(one.startMillis()), time(latest(one)), one.outcome()))
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private static String time(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }
}
