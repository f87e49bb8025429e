package dev.hookline.findings;

import java.util.List;

/**
 * The service, team, repository or organisation that a finding is about.
 *
 * @param kind "organisation", "service", "team" or "repository"
 * @param services the subject's findings are shown when a user filters by one of these services
 * @param teams the subject's findings are shown when a user filters by one of these teams
 */
record Subject(String kind, String name, List<String> services, List<String> teams, long repoId) {

  static final String ORGANISATION = "organisation";
  static final String SERVICE = "service";
  static final String TEAM = "team";

  /** Returns whether this is a service that belongs to the given team or organisation. */
  boolean isServiceOf(Subject owner) {
    return kind.equals(SERVICE)
        && (owner.kind.equals(ORGANISATION)
            || (owner.kind.equals(TEAM) && teams.contains(owner.name)));
  }

  /** Returns the name for use in a sentence, such as "team payments". */
  String label() {
    return kind.equals(TEAM) ? "team " + name : name;
  }
}
