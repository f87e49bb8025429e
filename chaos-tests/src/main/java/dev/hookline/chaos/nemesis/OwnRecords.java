package dev.hookline.chaos.nemesis;

import dev.hookline.clients.gateway.Outcome;
import dev.hookline.simulator.traffic.Attempt;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the records in the log that only one gateway can have written and had not answered when it
 * was killed. The senders' history is the source. A delivery that this gateway answered with a 2xx
 * is excluded, even if a duplicate was in flight: the record may be the answered one.
 *
 * @param gateway its number
 * @param killMillis just before it was killed, ms since 1970
 */
record OwnRecords(int gateway, long killMillis) {

  private static final int NO_ANSWER = 0;

  /**
   * Returns the identities of these records.
   *
   * @param inLog identities of records that were written before the kill
   * @param history attempts; all that had begun before the kill must have ended
   */
  Set<String> unanswered(Set<String> inLog, List<Attempt> history) {
    Set<String> unanswered = new HashSet<>();
    Set<String> others = new HashSet<>();
    for (Attempt attempt : history) {
      if (attempt.startMillis() > killMillis || !inLog.contains(attempt.identity())) {
        continue;
      }
      if (attempt.gateway() != gateway) {
        // Whatever the outcome: a gateway may still write a delivery after its sender timed out.
        others.add(attempt.identity());
      } else if (attempt.outcome() == Outcome.OK) {
        // At any time: an attempt that began before the kill was answered before the kill.
        others.add(attempt.identity());
      } else if (attempt.outcome() == Outcome.UNKNOWN
          && attempt.status() == NO_ANSWER
          && attempt.endMillis() >= killMillis) {
        unanswered.add(attempt.identity());
      }
    }
    unanswered.removeAll(others);
    return unanswered;
  }
}
