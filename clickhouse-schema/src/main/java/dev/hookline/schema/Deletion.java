package dev.hookline.schema;

import java.time.Instant;
import java.util.UUID;

/**
 * A row of {@code deletions}: a rule, and the events in {@code deleted_events} that belong to it.
 *
 * @param source empty for all sources of the organisation
 * @param events how many rows of {@code deleted_events} it has
 * @param neededUntil a cut-off after this time covers everything that this record covers
 */
public record Deletion(
    UUID id,
    Kind kind,
    String org,
    String source,
    Instant until,
    long events,
    Instant neededUntil) {

  /** What a record covers besides its listed events. */
  public enum Kind {
    /** Nothing. */
    CHOSEN,
    /** A cut-off: the events whose own time is before {@code until}. Their objects stay. */
    BEFORE,
    /** Everything that was received before {@code until}, with its objects. */
    ALL
  }

  /** Returns whether the record concerns a source of an organisation. */
  public boolean concerns(String otherOrg, String otherSource) {
    return org.equals(otherOrg) && (source.isEmpty() || source.equals(otherSource));
  }

  /** Returns whether this is a cut-off that makes another record needless. */
  public boolean replaces(Deletion other) {
    return kind == Kind.BEFORE
        && other.kind != Kind.ALL
        && concerns(other.org, other.source)
        && until.isAfter(other.neededUntil);
  }
}
