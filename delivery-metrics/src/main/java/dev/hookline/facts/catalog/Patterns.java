package dev.hookline.facts.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An ordered list of {@link Glob patterns} that classifies names, such as environments or labels.
 * The first matching pattern includes or excludes the name, and the catalog's patterns are tried
 * before the defaults.
 *
 * @param listed the catalog's patterns
 * @param defaults the patterns of {@link CatalogDefaults}
 */
public record Patterns(List<Glob> listed, List<Glob> defaults) {

  /** The empty list of patterns, which matches nothing. */
  public static final Patterns NONE = of(List.of(), List.of());

  /**
   * The result of matching a name against the patterns.
   *
   * @param matches false if the name is excluded, or no pattern matches it
   */
  public record Decision(boolean matches, DecidedBy decidedBy) {}

  /** Parses the catalog's patterns and the defaults. */
  public static Patterns of(List<String> listed, List<String> defaults) {
    return new Patterns(
        listed.stream().map(Glob::of).toList(), defaults.stream().map(Glob::of).toList());
  }

  /**
   * Returns the labels, followed by the value of each GitLab scoped label. For example, {@code
   * type::incident} adds {@code incident}.
   */
  public static List<String> namesOfLabels(List<String> labels) {
    List<String> names = new ArrayList<>(labels);
    for (String label : labels) {
      if (label.contains("::")) {
        names.add(label.substring(label.lastIndexOf("::") + 2));
      }
    }
    return names;
  }

  public boolean isEmpty() {
    return listed.isEmpty() && defaults.isEmpty();
  }

  /**
   * Returns whether a name is included. The first pattern that matches it decides, so the result is
   * false if that pattern is an exclusion, or if no pattern matches.
   */
  public boolean matches(String name) {
    return matchesAny(List.of(name));
  }

  /**
   * Returns whether the first pattern that matches any of the names is an inclusion. Use it for
   * something with several names, such as an issue with its labels.
   */
  public boolean matchesAny(Collection<String> names) {
    return decide(names).matches();
  }

  /** Returns the decision of the first pattern that matches any of the names. */
  public Decision decide(Collection<String> names) {
    return firstMatch(listed, names, DecidedBy.CATALOG)
        .or(() -> firstMatch(defaults, names, DecidedBy.DEFAULT))
        .orElse(new Decision(false, DecidedBy.NOBODY));
  }

  /**
   * Returns lower-case substrings with which a query can prefilter names: every name that {@link
   * #matches} contains at least one of them. A pattern such as {@code *} yields an empty string.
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
