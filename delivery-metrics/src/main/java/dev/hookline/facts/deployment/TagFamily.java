package dev.hookline.facts.deployment;

import static dev.hookline.facts.catalog.CatalogDefaults.PRE_RELEASE_WORDS;

import dev.hookline.facts.catalog.Glob;
import dev.hookline.facts.catalog.Patterns;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A group of release tags that have the same name before the version number. For example,
 * tokio-1.53.1, tokio-util-0.7.1 and v0.1.0 are in three different families, whereas v1.2 and 1.3
 * are in the same family. Pre-releases and counters such as build-7 belong to no family.
 */
public final class TagFamily {
  private record Member(String name, VersionTag version, Instant at) {}

  /**
   * A release is recent if it is at most this much older than the newest release. Recent releases
   * decide which tag family is the main one.
   */
  private static final Duration RECENT = Duration.ofDays(365);

  /**
   * The minimum number of recent releases. The {@link #RECENT} period is extended to include this
   * many, so that a single stray tag cannot decide the main tag family.
   */
  private static final int MIN_RECENT_RELEASES = 3;

  /**
   * Matches the scope of an npm package name. The scope is ignored when comparing names, because it
   * often differs from the repository's owner, as in a fork.
   */
  private static final Pattern NPM_SCOPE = Pattern.compile("^@[^/]+/");

  private final String product;
  private final List<Member> members;
  private final List<Member> allReleases;

  private TagFamily(String product, List<Member> members, List<Member> allReleases) {
    this.product = product;
    this.members = members;
    this.allReleases = allReleases;
  }

  /**
   * Groups a repository's tags into families, and returns the main family first. Among the families
   * with recent releases, the order of preference is:
   *
   * <ol>
   *   <li>the repository's own family, such as v1.2, or shop-1.2 and {@code @acme/shop@1.2} in
   *       acme/shop;
   *   <li>a family that other families are named after, such as tokio-1.2 beside tokio-util-0.7, if
   *       they have most of the recent releases together;
   *   <li>the family with the highest number of recent releases.
   * </ol>
   *
   * @param repository the repository's full name
   * @param tagTimes the time of each tag, by name
   */
  public static List<TagFamily> allOf(String repository, Map<String, Instant> tagTimes) {
    List<Member> releases = releasesNewestFirst(tagTimes);
    if (releases.isEmpty()) {
      return List.of();
    }
    Instant lastYear = releases.get(0).at().minus(RECENT);
    Instant lastFew = releases.get(Math.min(releases.size(), MIN_RECENT_RELEASES) - 1).at();
    Instant recent = Collections.min(List.of(lastYear, lastFew));
    Set<String> stems = stemsOf(releases, recent);
    Comparator<TagFamily> likelihood =
        Comparator.comparing((TagFamily family) -> family.countSince(recent) > 0)
            .thenComparing(family -> family.isOwnOf(repository) && family.countSince(lastYear) > 0)
            // Some projects put the pre-release word first, as in rc-8_17_0-1.
            .thenComparing(family -> !PRE_RELEASE_WORDS.contains(family.product))
            .thenComparing(
                family -> family.countSince(lastYear) > 0 && stems.contains(family.product))
            .thenComparingLong(family -> family.countSince(recent));
    Map<String, List<Member>> byProduct =
        releases.stream()
            .collect(
                Collectors.groupingBy(
                    member -> member.version().product(), LinkedHashMap::new, Collectors.toList()));
    return byProduct.entrySet().stream()
        .map(entry -> new TagFamily(entry.getKey(), entry.getValue(), releases))
        .sorted(likelihood.reversed())
        .toList();
  }

  /**
   * Returns the family's display name, such as {@code tokio-*}. Used as a pattern, it may also
   * match other families; see {@link #patterns}.
   */
  public String name() {
    return globs(members).get(0);
  }

  /**
   * Returns the names of this family's tags, newest first. Tags with a suffix, such as {@code
   * v1.2-broken}, are left out. They are kept if most tags have a suffix, as in a project that tags
   * {@code 4.1.Final}.
   */
  public List<String> tags() {
    List<Member> plain = members.stream().filter(member -> member.version().isPlain()).toList();
    return (2 * plain.size() >= members.size() ? plain : members)
        .stream().map(Member::name).toList();
  }

  /** Returns patterns that match this family's tags, and no tag of another family. */
  public List<String> patterns() {
    List<String> ownGlobs = globs(members);
    Patterns ownPatterns = Patterns.of(ownGlobs, List.of());
    List<Member> neighbours =
        allReleases.stream()
            .filter(release -> !release.version().product().equals(product))
            .filter(release -> ownPatterns.matches(release.name()))
            .toList();
    // One exclusion is often enough: tokio-*-* for tokio-util-* and tokio-macros-*.
    Glob longerName = Glob.of(name() + "-*");
    boolean oneExclusionSuffices =
        !neighbours.isEmpty()
            && neighbours.stream().map(Member::name).allMatch(longerName::matches)
            && tags().stream().noneMatch(longerName::matches);
    List<String> excluded = oneExclusionSuffices ? List.of(longerName.text()) : globs(neighbours);
    return Stream.concat(excluded.stream().map(glob -> "!" + glob), ownGlobs.stream()).toList();
  }

  /**
   * Returns the YAML rule to add to the catalog's {@code deployments} so that this family's tags
   * count as deployments.
   */
  public String rule(String repository) {
    return rule(repository, patterns());
  }

  /** Returns a YAML {@code by: tag} rule for the catalog's {@code deployments}. */
  public static String rule(String repository, Collection<String> patterns) {
    String list = patterns.stream().map(TagFamily::quote).collect(Collectors.joining(", "));
    return "{by: tag, repository: %s, pattern: %s}"
        .formatted(quote(repository), patterns.size() == 1 ? list : "[" + list + "]");
  }

  private static String quote(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  private static List<Member> releasesNewestFirst(Map<String, Instant> tagTimes) {
    List<Member> releases = new ArrayList<>();
    tagTimes.forEach(
        (name, at) ->
            VersionTag.parse(name)
                .filter(version -> !version.isPreRelease() && !version.isCounter())
                .ifPresent(version -> releases.add(new Member(name, version, at))));
    releases.sort(Comparator.comparing(Member::at).reversed().thenComparing(Member::name));
    return releases;
  }

  /**
   * Returns the product names that other products' names start with, such as {@code tokio} for
   * {@code tokio-util}. A name qualifies only if most of the recent releases start with it.
   * Otherwise a minor pair such as {@code plugin} and {@code plugin-old} would outrank the main
   * product.
   */
  private static Set<String> stemsOf(List<Member> releases, Instant since) {
    List<String> recent =
        releases.stream()
            .takeWhile(release -> !release.at().isBefore(since))
            .map(release -> release.version().product() + "-")
            .toList();
    return releases.stream()
        .map(release -> release.version().product())
        .filter(product -> product.contains("-"))
        .map(product -> product.substring(0, product.lastIndexOf('-')))
        .distinct()
        .filter(stem -> 2 * countStartingWith(stem + "-", recent) > recent.size())
        .collect(Collectors.toSet());
  }

  private static long countStartingWith(String prefix, List<String> names) {
    return names.stream().filter(name -> name.startsWith(prefix)).count();
  }

  private static List<String> globs(List<Member> members) {
    return members.stream().map(member -> member.version().prefix() + "*").distinct().toList();
  }

  private long countSince(Instant since) {
    return members.stream().takeWhile(member -> !member.at().isBefore(since)).count();
  }

  private boolean isOwnOf(String repository) {
    String name = NPM_SCOPE.matcher(product).replaceFirst("");
    return name.isEmpty() || ("/" + repository).toLowerCase(Locale.ROOT).endsWith("/" + name);
  }
}
