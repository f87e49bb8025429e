package dev.hookline.facts.row;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A person's membership of a team: a row of {@code fact_teams}.
 *
 * @param team short name (slug) of the team
 * @param person member, as in {@code v_accounts}
 * @param memberFrom start of the membership; the epoch if it began before the first event
 * @param memberUntil end of the membership; null for current members
 */
public record TeamFact(
    String org, String team, String person, Instant memberFrom, @Nullable Instant memberUntil)
    implements Fact {}
