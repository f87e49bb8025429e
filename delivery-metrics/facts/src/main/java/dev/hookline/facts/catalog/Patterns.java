package dev.hookline.facts.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A list of {@link Glob patterns} that says what some of a company's words mean. The first pattern
 * that matches decides. The catalog's patterns come before the defaults.
 *
 * @param listed the catalog's patterns
 * @param defaults the patterns of {@link CatalogDefaults}
 */
public record Patterns(List<Glob> listed, List<Glob> defaults) {

  /** The list that matches nothing. */
  public static final Patterns NONE = of(List.of(), List.of());

  /**
   * What a list says about a name.
   *
   * @param matches false if the name is excluded, or no pattern matches it
   */
  public record Decision(boolean matches, DecidedBy decidedBy) {}

  /** Parses the catalog's patterns and the defaults. */
  public static Patterns of(List<String> listed, List<String> defaults) {
    return new Patterns(
        listed.stream().map(Glob::of).toList(), defaults.stream().map(Glob::of).toList());
  }

  /** Returns a new list of labels, with the value of each scoped label such as type::incident. */
  public static List<String> namesOfLabels(List<String> labels) {
    List<String> names = new ArrayList<>(labels);
    for (String label : labels) {
      if (label.contains("::")) {
        names.add(label.substring(label.lastIndexOf("::") + 2));
      }
    }
    return names;
  }

  /** Returns whether the list has no pattern. */
  public boolean isEmpty() {
    return listed.isEmpty() && defaults.isEmpty();
  }

  /** Returns whether the list includes a name. */
  public boolean matches(String name) {
    return matchesAny(List.of(name));
  }

  /** Returns whether the list includes a thing with several names, such as an issue's labels. */
  public boolean matchesAny(Collection<String> names) {
    return decide(names).matches();
  }

  /** Applies the first pattern that matches one of the names of a thing. */
  public Decision decide(Collection<String> names) {
    return firstMatch(listed, names, DecidedBy.CATALOG)
        .or(() -> firstMatch(defaults, names, DecidedBy.DEFAULT))
        .orElse(new Decision(false, DecidedBy.NOBODY));
  }

  /**
   * Returns texts in lower case, one of which is part of every name that the list includes. A query
   * can use them to skip most other names. The text is empty for a pattern such as {@code *}.
   */
  public List<String> requiredTexts() {
    return Stream.concat(listed.stream(), defaults.stream())
        .filter(glob -> !glob.excludes())
        .map(Glob::longestLiteral)
        .toList();
  }

  private static Optional<Decision> firstMatch(
      List<Glob> globs, Collection<String> names, DecidedBy decidedBy) {
    for (Glob glob : globs) {
      for (String name : names) {
        if (glob.matches(name)) {
          return Optional.of(new Decision(!glob.excludes(), decidedBy));
        }
      }
    }
    return Optional.empty();
  }
}
