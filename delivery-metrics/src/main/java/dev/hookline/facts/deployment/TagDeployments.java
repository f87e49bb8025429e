package dev.hookline.facts.deployment;

import static java.util.stream.Collectors.toMap;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.graph.History;
import dev.hookline.model.Release;
import dev.hookline.model.Tag;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns tags and releases into deployments, for the {@code by: tag} and {@code by: release} rules.
 * Pre-releases are marked as not production, unless a pattern such as {@code v*-rc*} selects them
 * explicitly.
 */
final class TagDeployments {
  private static final String PRE_RELEASE = "pre-release";

  private final History history;
  private final String environment;
  private final ProductionStatus production;
  private final TagPatterns patterns;
  private final Map<String, Tag> tags;

  TagDeployments(
      History history,
      Catalog.Rule rule,
      ProductionStatus production,
      List<Catalog.Service> services) {
    this.history = history;
    this.environment = rule.environment();
    this.production = production;
    this.patterns = new TagPatterns(rule.pattern(), services);
    this.tags = newestTags(history);
  }

  Stream<Deployment> findTags() {
    return tags.values().stream().filter(tag -> patterns.matches(tag.name())).map(this::deployment);
  }

  Stream<Deployment> findReleases() {
    return history
        .repository()
        .all(Release.class)
        .filter(release -> patterns.matches(release.tag()))
        .collect(Collectors.groupingBy(Release::id))
        .values()
        .stream()
        .map(this::deployment);
  }

  /**
   * Returns the current tags by name. A tag from the provider overrides the same tag from a clone,
   * because only the provider knows when it was pushed. An undated tag gets the time of its
   * release, if it has one.
   */
  static Map<String, Tag> newestTags(History history) {
    Map<String, Tag> tags = new HashMap<>(history.git().tags());
    history
        .repository()
        .all(Tag.class)
        .sorted(Comparator.comparing(Tag::pushedAt).thenComparing(Tag::sha))
        .forEach(tag -> tags.put(tag.name(), tag));
    if (tags.values().stream().anyMatch(TagDeployments::isUndated)) {
      Map<String, Instant> releasedAt =
          history
              .repository()
              .all(Release.class)
              .filter(release -> !release.isFirstEdit())
              .collect(
                  toMap(
                      Release::tag,
                      Release::publishedAt,
                      BinaryOperator.minBy(Instant::compareTo)));
      tags.replaceAll((name, tag) -> isUndated(tag) ? dated(tag, releasedAt.get(name)) : tag);
    }
    return tags;
  }

  /**
   * Returns whether a tag has only the time of its commit. Stored rows may lack the flag, but the
   * id of an event that was imported from GitHub ends with the commit only if the tag is
   * lightweight.
   */
  private static boolean isUndated(Tag tag) {
    String eventId = tag.origin().eventId();
    return tag.isUndated()
        || (tag.origin().source().equals("github")
            && eventId.startsWith("import:")
            && eventId.endsWith(":" + tag.sha()));
  }

  private static Tag dated(Tag tag, @Nullable Instant releasedAt) {
    boolean isUndated = releasedAt == null || releasedAt.isBefore(tag.pushedAt());
    return new Tag(
        tag.origin(),
        tag.repoId(),
        tag.name(),
        tag.sha(),
        isUndated ? tag.pushedAt() : releasedAt,
        isUndated);
  }

  private Deployment deployment(Tag tag) {
    return Deployment.ofTag(
        tag, environment, production.unless(patterns.isPreRelease(tag.name()), PRE_RELEASE));
  }

  /**
   * Returns the deployment of a release's rows. Its {@linkplain Release#isFirstEdit first edit} has
   * promoted it if the other row is a pre-release. An edit alone leaves the time unknown, because
   * it may have published a draft, or only changed an old release.
   */
  private Deployment deployment(List<Release> rows) {
    Release release =
        Collections.min(
            rows, Comparator.comparing(Release::isPrerelease).thenComparing(Release::isFirstEdit));
    boolean isUndated = release.isFirstEdit() && rows.size() == 1;
    Instant at = isUndated ? release.createdAt() : release.publishedAt();
    boolean isPreRelease =
        patterns.isPreRelease(release.tag())
            || (release.isPrerelease() && !patterns.asksForPreRelease(release.tag()));
    return new Deployment(
        history.repository().source(),
        "release",
        Long.toString(release.id()),
        environment,
        production.unless(isPreRelease, PRE_RELEASE),
        new Deployment.Code(commitOf(release), release.ref(), release.tag(), List.of()),
        release.createdAt(),
        new Deployment.Progress("success", List.of(at), List.of(), isUndated),
        release.url(),
        "release:" + release.id());
  }

  /**
   * Returns the commit of a release; empty if it is unknown. A GitHub release names only its tag
   * and the branch or commit that the tag was created from, so the commit has to be looked up.
   */
  private String commitOf(Release release) {
    if (!release.sha().isEmpty()) {
      return release.sha();
    }
    Tag tag = tags.get(release.tag());
    if (tag != null) {
      return tag.sha();
    }
    return history.graph().isKnown(release.ref()) ? release.ref() : "";
  }
}
