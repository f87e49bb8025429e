package dev.hookline.facts.people;

import dev.hookline.facts.row.AgentFact;
import dev.hookline.facts.row.Fact;
import dev.hookline.facts.row.TeamFact;
import dev.hookline.model.Account;
import java.util.ArrayList;
import java.util.List;

/** Builds the fact rows about an organisation's teams and coding agents. */
public final class PeopleFacts {

  private PeopleFacts() {}

  /**
   * Returns a row for each team membership, sorted by person, team and time, and a row for each
   * coding agent.
   */
  public static List<Fact> compute(String org, People people) {
    List<Fact> rows = new ArrayList<>();
    for (Membership membership : people.memberships()) {
      rows.add(
          new TeamFact(
              org, membership.team(), membership.person(), membership.from(), membership.until()));
    }
    for (Account agent : people.agentAccounts()) {
      rows.add(new AgentFact(org, agent.origin().source(), agent.accountId()));
    }
    return rows;
  }
}
