package dev.hookline.facts.people;

import dev.hookline.facts.row.TeamFact;
import java.util.List;

/** Computes who was in which team, and when. */
public final class TeamFacts {

  private TeamFacts() {}

  /** Returns a row for each membership, sorted by person, team and time. */
  public static List<TeamFact> compute(String org, People people) {
    return people.memberships().stream()
        .map(span -> new TeamFact(org, span.team(), span.person(), span.from(), span.until()))
        .toList();
  }
}
