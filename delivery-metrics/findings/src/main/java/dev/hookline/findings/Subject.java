package dev.hookline.findings;

import java.util.List;

/**
 * What a finding is about. The components are columns of {@code v_findings}.
 *
 * @param kind organisation, service, team or repository
 * @param services the services under whose filter its findings show
 * @param teams the same for teams
 */
record Subject(String kind, String name, List<String> services, List<String> teams, long repoId) {

  static final String ORGANISATION = "organisation";
  static final String SERVICE = "service";
  static final String TEAM = "team";

  /** Returns whether this is a service, and the other is its team or the organisation. */
  boolean isServiceOf(Subject owner) {
    return kind.equals(SERVICE)
        && (owner.kind.equals(ORGANISATION)
            || (owner.kind.equals(TEAM) && teams.contains(owner.name)));
  }

  /** Returns the name as a sentence uses it. */
  String label() {
    return kind.equals(TEAM) ? "team " + name : name;
  }
}
