package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.Glob;
import dev.hookline.facts.catalog.Patterns;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tags that a rule counts. A pre-release counts only if a pattern has its pre-release word,
 * such as rc: {@code v*} does not count v1.0.0-rc.1, but {@code v*-rc*} does.
 *
 * @param pattern the rule's patterns; if empty, all tags
 * @param services the repository's services, whose {@code tags} can have the word too
 */
public record TagPatterns(Patterns pattern, List<Catalog.Service> services) {

  /** Returns whether the rule applies to a tag, which may be a pre-release. */
  public boolean matches(String tag) {
    return pattern.isEmpty() || pattern.matches(tag);
  }

  /** Returns whether a tag is a pre-release that no pattern asks for. */
  public boolean isPreRelease(String tag) {
    return preRelease(tag).isPresent() && !asksForPreRelease(tag);
  }

  /** Returns whether a tag is a pre-release, and a pattern that matches it has its word. */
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
