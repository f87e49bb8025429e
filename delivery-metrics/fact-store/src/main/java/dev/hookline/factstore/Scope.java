package dev.hookline.factstore;

import dev.hookline.facts.scope.RepositoryKey;

/**
 * Objects whose facts are computed together.
 *
 * @param name unique within the organisation, such as {@code ci/github/7}
 */
public record Scope(String org, String name) {

  static final String TEAMS = "teams";
  static final String DELIVERY = "delivery/";
  static final String ISSUES = "issues/";
  static final String CI = "ci/";

  /** Returns the scope of a repository's {@link #ISSUES} or {@link #CI}. */
  static Scope of(String org, String kind, RepositoryKey repository) {
    return new Scope(
        org, kind + repository.source() + "/" + Long.toUnsignedString(repository.repoId()));
  }

  /** Returns one of the constants, for a scope that this version knows. */
  String kind() {
    return name.contains("/") ? name.substring(0, name.indexOf('/') + 1) : name;
  }

  boolean is(String kind) {
    return kind().equals(kind);
  }

  /** Returns the name without its kind. */
  String key() {
    return name.substring(name.indexOf('/') + 1);
  }

  /** Returns the repository of a scope of issues or CI. */
  RepositoryKey repository() {
    String[] parts = name.split("/", 3);
    return new RepositoryKey(parts[1], Long.parseUnsignedLong(parts[2]));
  }
}
