package dev.hookline.factstore;

import dev.hookline.model.ModelObject;
import dev.hookline.schema.objects.Literals;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.stream.Collectors;

/** A repository, or a project of an issue tracker. */
record Unit(String source, long repoId) {

  private static final ClassValue<Method> REPO_ID =
      new ClassValue<>() {
        @Override
        protected Method computeValue(Class<?> record) {
          try {
            return record.getMethod("repoId");
          } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(record + " has no repo_id", e);
          }
        }
      };

  /** Returns the unit of an object that has a {@code repo_id}. */
  static Unit of(ModelObject object) {
    try {
      return new Unit(
          object.origin().source(), (Long) REPO_ID.get(object.getClass()).invoke(object));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read the repo_id of " + object.getClass(), e);
    }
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
