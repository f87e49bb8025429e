package dev.hookline.provider.gitlab;

import dev.hookline.model.ModelObject;
import dev.hookline.model.Release;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads a release. A delete event is ignored, because it does not undo the publication. */
final class GitLabReleases {
  static final List<String> PATHS = List.of("id", "tag", "commit.id", "url");

  private GitLabReleases() {}

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields();
    long id = fields.number("id").orElse(0);
    Optional<Instant> releasedAt = fields.time("released_at").or(() -> fields.time("created_at"));
    if (id == 0 || releasedAt.isEmpty() || event.action().equals("delete")) {
      return List.of();
    }
    Instant createdAt = fields.time("created_at").orElse(releasedAt.get());
    return List.of(
        new Release(
            // A release has no updated_at, so an update wins over the creation by its rank.
            event.latest(createdAt, event.action().equals("create") ? 0 : 1),
            event.repoId(),
            id,
            fields.text("tag"),
            /* ref= */ "",
            fields.string("commit.id"),
            /* isPrerelease= */ false,
            createdAt,
            releasedAt.get(),
            fields.text("url"),
            /* isFirstEdit= */ false));
  }
}
