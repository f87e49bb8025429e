package dev.hookline.model;

import java.time.Instant;

/**
 * Records that an account joined or left a team.
 *
 * @param at when the event was received; the epoch (1970) if the membership was imported
 * @param teamId id of the team; 0 if the account left the organisation, and with it every team
 * @param team short name of the team
 * @param accountId id of the account; empty if the team was deleted
 * @param joined whether it joined; otherwise it left
 */
public record TeamChange(
    Origin origin, Instant at, long teamId, String team, String accountId, boolean joined)
    implements ModelObject {

  public TeamChange {
    team = Limits.text(team);
    accountId = Limits.id(accountId);
  }
}
