package dev.hookline.chaos.checker;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Hookline's status report at one moment, with the accepted events that had no row in ClickHouse
 * yet. The rows are read after the report, so these events also had no row when the report was
 * computed.
 *
 * @param startedAt before the status was requested, on the sender's clock
 * @param endedAt after the rows were read, on the sender's clock
 * @param text what the status said, or why nothing is known
 * @param countedUntil the time T if the status was green and said "all events are counted until T"
 * @param withoutRow the identities of the events that had got a 2xx but were not yet stored, as a
 *     row or as a reject; empty unless the status was green
 */
public record StatusSample(
    Instant startedAt,
    Instant endedAt,
    State state,
    String text,
    Optional<Instant> countedUntil,
    Set<String> withoutRow) {

  /** The overall result of a sample. */
  public enum State {
    GREEN,
    /** The status report showed a warning or an error. */
    NOT_GREEN,
    /** The status report or ClickHouse's rows could not be read. */
    UNKNOWN
  }

  /** Returns whether the status was green, and the rows were read. */
  public boolean isGreen() {
    return state == State.GREEN;
  }
}
