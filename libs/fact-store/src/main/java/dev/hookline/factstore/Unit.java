package dev.hookline.factstore;

import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.schema.objects.Literals;
import java.util.Collection;
import java.util.Objects;
import java.util.stream.Collectors;

/** A repository, or a project of an issue tracker. */
record Unit(String source, long repoId) {

  /** Returns the unit of an object that has a {@code repo_id}. */
  static Unit of(ModelObject object) {
    Object repoId = ObjectType.rowOf(object).get("repo_id");
    return new Unit(object.origin().source(), (Long) Objects.requireNonNull(repoId));
  }

  /** Returns an SQL condition for the objects of at least one unit. */
  static String condition(Collection<Unit> units) {
    return units.stream()
        .map(unit -> "(" + Literals.of(unit.source) + ", " + Literals.of(unit.repoId) + ")")
        .collect(Collectors.joining(", ", "(source, repo_id) IN (", ")"));
  }

  /** Returns the name of the unit's scope in a part, such as {@code ci/github/7}. */
  String scope(String part) {
    return part + source + "/" + Long.toUnsignedString(repoId);
  }
}
