package dev.hookline.provider.github;

import dev.hookline.model.ModelObject;
import dev.hookline.model.Release;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Reads a release from GitHub's {@code release} event. Drafts have no publication time and are
 * skipped.
 */
final class GitHubReleases {

  static final List<String> PATHS =
      PathTree.paths(
          """
    release: id tag_name target_commitish prerelease created_at published_at updated_at html_url
    """);

  /**
   * A {@code released} action counts as the promotion of a pre-release only if it comes more than
   * this long after publication, because GitHub also sends it within seconds of an ordinary
   * publication.
   */
  private static final Duration MIN_PROMOTION_DELAY = Duration.ofMinutes(1);

  private GitHubReleases() {}

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields().at("release");
    long id = fields.number("id").orElse(0);
    Instant publishedAt = fields.time("published_at").orElse(null);
    if (event.repoId() == 0 || id == 0 || publishedAt == null) {
      return List.of();
    }
    // A pre-release that is promoted to a release keeps its published_at, so the time of the
    // promotion is used instead, and later edits must not replace it.
    Instant updatedAt = fields.time("updated_at").orElse(publishedAt);
    boolean isPromotion =
        event.action().equals("released")
            && updatedAt.isAfter(publishedAt.plus(MIN_PROMOTION_DELAY));
    return List.of(
        new Release(
            isPromotion
                ? event.earliest(updatedAt)
                : event.latest(
                    updatedAt,
                    fields.isTrue("prerelease") || event.action().equals("created") ? 0 : 1,
                    sequence(event.action())),
            event.repoId(),
            id,
            fields.text("tag_name"),
            fields.text("target_commitish"),
            /* sha= */ "",
            fields.isTrue("prerelease"),
            fields.time("created_at").orElse(publishedAt),
            isPromotion ? updatedAt : publishedAt,
            fields.text("html_url"),
            /* isFirstEdit= */ false));
  }

  private static int sequence(String action) {
    return switch (action) {
      case "created" -> 0;
      case "published", "released", "prereleased" -> 1;
      default -> 2;
    };
  }
}
