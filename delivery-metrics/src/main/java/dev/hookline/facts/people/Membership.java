package dev.hookline.facts.people;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A period in which a person was a member of a team.
 *
 * @param from inclusive; the epoch if the person was already a member before the first event
 * @param until exclusive; null for a current member
 */
public record Membership(String team, String person, Instant from, @Nullable Instant until) {

  boolean covers(Instant at) {
    return !at.isBefore(from) && !hasEndedAt(at);
  }

  boolean hasEndedAt(Instant at) {
    return until != null && !at.isBefore(until);
  }
}
