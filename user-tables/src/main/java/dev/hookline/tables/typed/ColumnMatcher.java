package dev.hookline.tables.typed;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** Finds the stored column that each column of a newer definition continues. */
final class ColumnMatcher {

  /**
   * In the order of their priority. The path decides before the name, so two names can be swapped.
   */
  private static final List<BiPredicate<TypedColumn, TypedColumn>> RULES =
      List.of(
          (old, next) -> old.readsLike(next) && old.name().equals(next.name()),
          TypedColumn::readsLike,
          (old, next) -> isExtendedBy(old, next) && old.name().equals(next.name()),
          ColumnMatcher::isExtendedBy,
          (old, next) -> old.hasTypeOf(next) && old.name().equals(next.name()));

  private ColumnMatcher() {}

  private static boolean isExtendedBy(TypedColumn old, TypedColumn next) {
    return old.hasTypeOf(next)
        && old.selected().equals(next.selected())
        && next.paths().containsAll(old.paths());
  }

  /** Returns the old column by the new one, if it has one. No old column is used twice. */
  static Map<TypedColumn, TypedColumn> match(List<TypedColumn> old, List<TypedColumn> next) {
    Map<TypedColumn, TypedColumn> matches = new HashMap<>();
    for (BiPredicate<TypedColumn, TypedColumn> rule : RULES) {
      for (TypedColumn column : next) {
        old.stream()
            .filter(candidate -> !matches.containsValue(candidate) && rule.test(candidate, column))
            .findFirst()
            .ifPresent(match -> matches.putIfAbsent(column, match));
      }
    }
    return matches;
  }
}
