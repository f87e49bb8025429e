package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.graph.History;
import dev.hookline.model.Release;
import dev.hookline.model.Tag;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The rules {@code by: tag} and {@code by: release}. A pre-release is not production. */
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
        .map(this::deployment);
  }

  /** Returns the tags by name. The provider knows when a tag was pushed, so its tag wins. */
  static Map<String, Tag> newestTags(History history) {
    Map<String, Tag> tags = new HashMap<>(history.git().tags());
    history
        .repository()
        .all(Tag.class)
        .sorted(Comparator.comparing(Tag::pushedAt).thenComparing(Tag::sha))
        .forEach(tag -> tags.put(tag.name(), tag));
    return tags;
  }

  private Deployment deployment(Tag tag) {
    return Deployment.ofTag(
        tag, environment, production.unless(patterns.isPreRelease(tag.name()), PRE_RELEASE));
  }

  private Deployment deployment(Release release) {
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
        Deployment.Progress.success(release.publishedAt()),
        release.url(),
        "release:" + release.id());
  }

  /** GitHub's release names only its tag, and the branch or commit that the tag was made from. */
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
