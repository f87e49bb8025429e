package dev.hookline.factstore;

import dev.hookline.schema.objects.Literals;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * Objects whose facts are computed together.
 *
 * @param name unique within the organisation, such as {@code ci/github/7}
 */
public record Scope(String org, String name) {

  /** Returns an SQL condition for the rows of at least one scope. */
  static String condition(Collection<Scope> scopes) {
    return scopes.stream()
        .map(scope -> "(" + Literals.of(scope.org) + ", " + Literals.of(scope.name) + ")")
        .collect(Collectors.joining(", ", "(org, scope) IN (", ")"));
  }
}
