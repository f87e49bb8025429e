package dev.hookline.factstore;

import dev.hookline.facts.scope.RepositoryKey;

/**
 * Identifies a set of objects whose facts are computed together, such as one repository's CI runs.
 *
 * @param name unique within the organisation, such as {@code ci/github/7}
 */
public record Scope(String org, String name) {

  static final String TEAMS = "teams";
  static final String DELIVERY = "delivery/";
  static final String ISSUES = "issues/";
  static final String CI = "ci/";

  /** Returns a repository's scope of the given kind, which is {@link #ISSUES} or {@link #CI}. */
  static Scope of(String org, String kind, RepositoryKey repository) {
    return new Scope(
        org, kind + repository.source() + "/" + Long.toUnsignedString(repository.repoId()));
  }

  /**
   * Returns the prefix of the name, such as {@link #CI}. For a scope that another version of
   * Hookline has stored, it may match none of the constants.
   */
  String kind() {
    return name.contains("/") ? name.substring(0, name.indexOf('/') + 1) : name;
  }

  boolean is(String kind) {
    return kind().equals(kind);
  }

  /** Returns the scope's name without the {@link #kind} prefix. */
  String key() {
    return name.substring(name.indexOf('/') + 1);
  }

  /** Returns the repository of an issue scope or a CI scope. */
  RepositoryKey repository() {
    String[] parts = name.split("/", 3);
    return new RepositoryKey(parts[1], Long.parseUnsignedLong(parts[2]));
  }
}
