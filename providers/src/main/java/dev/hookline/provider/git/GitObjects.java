package dev.hookline.provider.git;

import dev.hookline.model.ChangedPaths;
import dev.hookline.model.Commit;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Push;
import dev.hookline.model.Tag;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the commits, the tags and the tip of the default branch from an event of {@code hookline
 * import git}.
 */
final class GitObjects {
  static final String DEFAULT_BRANCH = "repository.default_branch";

  static final PathTree FIELDS =
      PathTree.of(List.of("at", "tip", "repository.id", "repository.name", DEFAULT_BRANCH))
          .withElements(
              "commits",
              List.of(
                  "sha",
                  "parents",
                  "on_default_branch",
                  "authored_at",
                  "committed_at",
                  "author.name",
                  "author.email",
                  "message",
                  "paths"),
              commit -> !commit.string("sha").isEmpty() && commit.time("committed_at").isPresent())
          .withElements(
              "tags",
              List.of("name", "sha", "at", "lightweight"),
              tag -> !tag.string("sha").isEmpty() && tag.time("at").isPresent());

  /**
   * Recognises a bot by its author name or the local part of its email address, because git does
   * not mark bots. For example, {@code release-bot} matches, but {@code Abbot} does not.
   */
  private static final Pattern BOT =
      Pattern.compile("(?i)\\[bot]|[-_ ]bot$|^(bot|dependabot|renovate(bot)?|github[- ]actions?)$");

  private GitObjects() {}

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields();
    if (event.repoId() == 0 || fields.time("at").isEmpty()) {
      return List.of();
    }
    Instant at = event.time().payloadTime();
    Origin origin = event.latest(at, 0);
    List<ModelObject> objects = new ArrayList<>();
    for (Fields commit : fields.elements("commits")) {
      objects.add(commit(event, origin, commit, objects.size() + 1));
    }
    String tip = fields.string("tip");
    if (!tip.isEmpty()) {
      objects.add(
          new Push(
              origin,
              event.repoId(),
              /* ref= */ fields.text(DEFAULT_BRANCH),
              /* isTag= */ false,
              /* onDefaultBranch= */ true,
              /* pushedAt= */ at,
              /* beforeSha= */ "",
              /* afterSha= */ tip,
              /* created= */ false,
              /* deleted= */ false,
              /* forced= */ false,
              /* unprotected= */ false,
              /* pusherId= */ "",
              /* pusherIsBot= */ false,
              /* commitCount= */ 0));
    }
    Set<String> names = new HashSet<>();
    for (Fields tag : fields.elements("tags")) {
      String name = tag.text("name");
      if (!name.isEmpty() && names.add(name)) {
        objects.add(
            new Tag(
                origin,
                event.repoId(),
                name,
                tag.string("sha"),
                tag.time("at").orElseThrow(),
                /* isUndated= */ tag.isTrue("lightweight")));
      }
    }
    return objects;
  }

  private static Commit commit(ParsedEvent event, Origin origin, Fields commit, int position) {
    ChangedPaths paths = new ChangedPaths(event.fields().count("commits"));
    commit.forEachString("paths", paths::add);
    Instant committedAt = commit.time("committed_at").orElseThrow();
    boolean onDefaultBranch = commit.isTrue("on_default_branch");
    String author = commit.string("author.name");
    String mailbox = commit.string("author.email").split("@", 2)[0];
    String message = commit.text("message");
    return new Commit(
        origin,
        event.repoId(),
        commit.string("sha"),
        position,
        /* branch= */ onDefaultBranch ? event.fields().text(DEFAULT_BRANCH) : "",
        onDefaultBranch,
        /* pushedAt= */ committedAt,
        /* isNew= */ true,
        commit.time("authored_at").orElse(committedAt),
        author,
        /* authorIsBot= */ BOT.matcher(author).find() || BOT.matcher(mailbox).find(),
        Mentions.subject(message),
        paths.toList(),
        commit.strings("parents"),
        Mentions.parse(message));
  }
}
