package dev.hookline.provider.github;

import dev.hookline.model.ModelObject;
import dev.hookline.model.Release;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;

/** Reads a release. A draft has no time of publication, and gives no object. */
final class GitHubReleases {

  static final List<String> PATHS =
      PathTree.paths(
          """
    release: id tag_name target_commitish prerelease created_at published_at updated_at html_url
    """);

  private GitHubReleases() {}

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields().at("release");
    long id = fields.number("id").orElse(0);
    Instant publishedAt = fields.time("published_at").orElse(null);
    if (event.repoId() == 0 || id == 0 || publishedAt == null) {
      return List.of();
    }
    return List.of(
        new Release(
            // A pre-release that becomes a release keeps its time of publication.
            event.latest(
                fields.time("updated_at").orElse(publishedAt), fields.isTrue("prerelease") ? 0 : 1),
            event.repoId(),
            id,
            fields.text("tag_name"),
            fields.text("target_commitish"),
            /* sha= */ "",
            fields.isTrue("prerelease"),
            fields.time("created_at").orElse(publishedAt),
            publishedAt,
            fields.text("html_url")));
  }
}
