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
 * An event with its parsed fields, from which {@link Provider#objects} builds the rows of the
 * object tables. Each row needs an {@link Origin} from one of this record's methods. The origin
 * contains the row's version, and ClickHouse keeps the highest version of each object.
 *
 * <p>Versions use only values that {@code normalized_events} stores, so {@code hookline rebuild}
 * computes the same versions. Objects must not depend on {@code time.late()}, because that flag
 * depends on a setting of the job.
 *
 * @param fields the values of the {@link Provider#requiredFields}
 */
public record ParsedEvent(
    EventIdentity identity, Receipt receipt, Subject subject, EventTime time, Fields fields) {
  public String type() {
    return receipt.eventType();
  }

  /** Returns the event's action, such as {@code opened}, or the empty string if it has none. */
  public String action() {
    return subject.action();
  }

  /** Returns the id of the repository or project; 0 if there is none. */
  public long repoId() {
    return subject.repoId();
  }

  /**
   * Returns an {@link Origin} whose version makes ClickHouse keep the object's row with the latest
   * {@code changedAt}.
   *
   * @param changedAt when the object changed. Prefer a time from the payload, because the time of
   *     receipt differs between redeliveries.
   * @param rank 0 to 3, such as a {@link StateRank}; of two states with the same time, the higher
   *     rank wins
   */
  public Origin latest(Instant changedAt, int rank) {
    return latestOrProvisional(changedAt, rank, hash());
  }

  /**
   * Like {@link #latest(Instant, int)}, but if time and rank are equal, the higher sequence number
   * wins.
   */
  public Origin latest(Instant changedAt, int rank, long sequence) {
    return latestOrProvisional(changedAt, rank, Versions.withSequence(sequence, hash()));
  }

  /**
   * Returns an {@link Origin} whose version makes ClickHouse keep the object's row with the
   * earliest {@code at}. Such a row also wins over every row versioned with {@link #latest}.
   *
   * @param at may be the time of receipt
   */
  public Origin earliest(Instant at) {
    return origin(Versions.earliest(at, hash()));
  }

  /**
   * Returns an origin for a placeholder row, which is replaced by any row created with {@link
   * #latest} and by a placeholder with a later time.
   */
  public Origin provisional(Instant at) {
    return origin(Versions.provisional(at, hash()));
  }

  /**
   * Implements {@link #latest}. If {@code changedAt} is more than a day after the time of receipt,
   * returns a {@link #provisional} origin instead, so that a wrongly dated row does not hide later
   * updates.
   */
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
