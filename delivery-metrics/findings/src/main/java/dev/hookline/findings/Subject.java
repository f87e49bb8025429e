package dev.hookline.findings;

import java.util.List;

/**
 * The service, team, repository or organisation that a finding is about.
 *
 * @param kind organisation, service, team or repository
 * @param services the values of the service filter under which the subject's findings are shown
 * @param teams the values of the team filter under which they are shown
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
