package dev.hookline.chaos.nemesis;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the events that a gateway had written to Kafka, but not yet acknowledged to their senders,
 * when it was killed. Events that another gateway may have written are excluded.
 *
 * @param killMillis epoch milliseconds just before the kill
 */
record InFlightRecords(int gateway, long killMillis) {

  private static final int NO_RESPONSE = 0;

  /**
   * Returns the identities of the events that were in Kafka, but unacknowledged, at the kill.
   *
   * @param written identities of records that were written before the kill
   * @param history the senders' attempts, which must include all that started before the kill
   */
  Set<String> find(Set<String> written, List<Attempt> history) {
    Set<String> inFlight = new HashSet<>();
    Set<String> excluded = new HashSet<>();
    for (Attempt attempt : history) {
      if (attempt.startMillis() > killMillis || !written.contains(attempt.identity())) {
        continue;
      }
      if (attempt.gateway() != gateway || attempt.outcome() == AttemptOutcome.OK) {
        // This attempt may have written the record. Another gateway can do so even after a timeout.
        excluded.add(attempt.identity());
      } else if (attempt.outcome() == AttemptOutcome.UNKNOWN
          && attempt.status() == NO_RESPONSE
          && attempt.endMillis() >= killMillis) {
        inFlight.add(attempt.identity());
      }
    }
    inFlight.removeAll(excluded);
    return inFlight;
  }
}
