package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.Glob;
import dev.hookline.facts.catalog.Patterns;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which tags a deployment rule counts. A pre-release counts only if a matching pattern
 * contains its pre-release word: {@code v*} does not count v1.0.0-rc.1, but {@code v*-rc*} does.
 *
 * @param pattern the rule's patterns; if empty, all tags
 * @param services the repository's services, whose {@code tags} patterns can also opt in to
 *     pre-releases
 */
public record TagPatterns(Patterns pattern, List<Catalog.Service> services) {

  /**
   * Returns whether a tag matches the rule's patterns, regardless of whether it is a pre-release.
   */
  public boolean matches(String tag) {
    return pattern.isEmpty() || pattern.matches(tag);
  }

  /**
   * Returns whether a tag is a pre-release that must not count as a deployment, because no pattern
   * such as {@code v*-rc*} selects it explicitly.
   */
  public boolean isPreRelease(String tag) {
    return preRelease(tag).isPresent() && !asksForPreRelease(tag);
  }

  /**
   * Returns whether a tag is a pre-release whose marker word, such as {@code rc}, occurs in a
   * pattern that matches the tag.
   */
  boolean asksForPreRelease(String tag) {
    return preRelease(tag)
        .filter(version -> globsThatInclude(tag).anyMatch(version::hasPreReleaseWordIn))
        .isPresent();
  }

  private Stream<Glob> globsThatInclude(String tag) {
    return Stream.concat(Stream.of(pattern), services.stream().map(Catalog.Service::tags))
        .filter(patterns -> patterns.matches(tag))
        .flatMap(patterns -> patterns.listed().stream())
        .filter(glob -> !glob.excludes() && glob.matches(tag));
  }

  private static Optional<VersionTag> preRelease(String tag) {
    return VersionTag.parse(tag).filter(VersionTag::isPreRelease);
  }
}
