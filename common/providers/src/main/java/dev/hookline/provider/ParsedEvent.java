package dev.hookline.provider;

import dev.hookline.contract.EventIdentity;
import dev.hookline.model.Origin;
import dev.hookline.model.Versions;
import dev.hookline.provider.NormalizedEvent.EventTime;
import dev.hookline.provider.NormalizedEvent.Receipt;
import dev.hookline.provider.NormalizedEvent.Subject;
import dev.hookline.provider.json.Fields;
import java.time.Instant;

/**
 * The input of {@link Provider#objects}. Versions use only values that {@code normalized_events}
 * stores, so a rebuild computes the same versions. Objects must not depend on {@code time.late()},
 * which depends on a setting of the job.
 *
 * @param fields the values of the {@link Provider#requiredFields}
 */
public record ParsedEvent(
    EventIdentity identity, Receipt receipt, Subject subject, EventTime time, Fields fields) {
  /** Returns the event type. */
  public String type() {
    return receipt.eventType();
  }

  /** Returns the action; may be empty. */
  public String action() {
    return subject.action();
  }

  /** Returns the id of the repository or project; 0 if there is none. */
  public long repoId() {
    return subject.repoId();
  }

  /**
   * Returns an origin whose version makes the latest state of an object win.
   *
   * @param changedAt a time from the payload. The time of receipt differs between duplicates, so
   *     use it only if nothing else orders the states
   * @param rank 0 to 3, such as a {@link StateRank}; decides between states with the same time
   */
  public Origin latest(Instant changedAt, int rank) {
    return latestOrProvisional(changedAt, rank, hash());
  }

  /** Like {@link #latest(Instant, int)}, with a sequence number that decides after the rank. */
  public Origin latest(Instant changedAt, int rank, long sequence) {
    return latestOrProvisional(changedAt, rank, Versions.withSequence(sequence, hash()));
  }

  /**
   * Returns an origin whose version makes the earliest state win, even over every {@link #latest}.
   *
   * @param at may be the time of receipt
   */
  public Origin earliest(Instant at) {
    return origin(Versions.earliest(at, hash()));
  }

  /** Returns an origin whose version loses to every {@link #latest}, and to a later time. */
  public Origin provisional(Instant at) {
    return origin(Versions.provisional(at, hash()));
  }

  /** A state that is dated in the future must not hide the real states that follow it. */
  private Origin latestOrProvisional(Instant changedAt, int rank, long hash) {
    return EventTimeSource.isFuture(changedAt, receipt.receivedAt())
        ? provisional(changedAt)
        : origin(Versions.latest(changedAt, rank, hash));
  }

  private long hash() {
    return Versions.hash(receipt.contentHash(), identity.eventId());
  }

  private Origin origin(long version) {
    return new Origin(identity.org(), identity.source(), identity.eventId(), version);
  }
}
