package dev.hookline.chaos.checker;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * What the status said at one moment, and which accepted events had no row. The rows are read after
 * the status, so an event without a row had none when the status answered either.
 *
 * @param startedAt before the status was requested, on the sender's clock
 * @param endedAt after the rows were read, on the sender's clock
 * @param text what the status said, or why nothing is known
 * @param countedUntil the time until which a green status says that all events are counted
 * @param withoutRow the identities with a 2xx that had neither a row nor a reject; read only if the
 *     status is green
 */
public record StatusSample(
    Instant startedAt,
    Instant endedAt,
    State state,
    String text,
    Optional<Instant> countedUntil,
    Set<String> withoutRow) {

  /** What a sample shows. */
  public enum State {
    GREEN,
    /** A warning or an error. */
    NOT_GREEN,
    /** The status or the rows could not be read. */
    UNKNOWN
  }

  /** Returns whether the status was green, and the rows were read. */
  public boolean isGreen() {
    return state == State.GREEN;
  }
}
