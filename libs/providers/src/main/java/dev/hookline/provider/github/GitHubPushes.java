package dev.hookline.provider.github;

import dev.hookline.model.ChangedPaths;
import dev.hookline.model.Commit;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Push;
import dev.hookline.model.Tag;
import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.JsonValue;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a push, and its commits or its tag. */
final class GitHubPushes {

  static final List<String> PATHS =
      List.of(
          "ref",
          "before",
          "after",
          "created",
          "deleted",
          "forced",
          "head_commit.id",
          "repository.pushed_at");

  private static final String COMMITS = "commits";
  private static final List<String> COMMIT_PATHS =
      List.of(
          "id",
          "distinct",
          "timestamp",
          "message",
          "author.username",
          "author.name",
          "added",
          "removed",
          "modified");

  private static final String BRANCHES = "refs/heads/";
  private static final String TAGS = "refs/tags/";

  private GitHubPushes() {}

  static PathTree withCommits(PathTree tree) {
    return tree.withElements(COMMITS, COMMIT_PATHS, commit -> !commit.string("id").isEmpty());
  }

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields();
    String ref = fields.text("ref");
    boolean isTag = ref.startsWith(TAGS);
    if (event.repoId() == 0 || !(isTag || ref.startsWith(BRANCHES))) {
      return List.of();
    }
    Optional<Instant> pushedAt = fields.time("repository.pushed_at");
    Instant at = pushedAt.orElse(event.receipt().receivedAt());
    String before = fields.string("before");
    String after = fields.string("after");
    Actor pusher = event.subject().actor();
    Push push =
        new Push(
            event.earliest(at),
            event.repoId(),
            ref.substring((isTag ? TAGS : BRANCHES).length()),
            isTag,
            ref.equals(BRANCHES + fields.text(GitHubPayloads.DEFAULT_BRANCH)),
            at,
            isZero(before) ? "" : before,
            isZero(after) ? "" : after,
            fields.isTrue("created") || isZero(before),
            fields.isTrue("deleted") || isZero(after),
            fields.isTrue("forced"),
            pusher.id(),
            pusher.kind() == ActorKind.BOT,
            fields.count(COMMITS));
    List<ModelObject> objects = new ArrayList<>(List.of(push));
    if (!isTag) {
      List<Fields> commits = fields.elements(COMMITS);
      for (int i = 0; i < commits.size(); i++) {
        objects.add(commit(push, commits.get(i), i + 1, commits.size()));
      }
    } else if (!fields.string("head_commit.id").isEmpty()) {
      // For an annotated tag, "after" is the tag object and not the commit.
      Origin origin = event.latest(pushedAt.orElse(Instant.EPOCH), 0);
      objects.add(new Tag(origin, event.repoId(), push.ref(), fields.string("head_commit.id"), at));
    }
    return objects;
  }

  private static Commit commit(Push push, Fields fields, int position, int commits) {
    ChangedPaths paths = new ChangedPaths(commits);
    fields.forEachString("added", paths::add);
    fields.forEachString("removed", paths::add);
    fields.forEachString("modified", paths::add);
    String login = fields.string("author.username");
    String author = login.isEmpty() ? fields.string("author.name") : login;
    String message = fields.text("message");
    return new Commit(
        push.origin(),
        push.repoId(),
        fields.string("id"),
        position,
        push.ref(),
        push.onDefaultBranch(),
        push.pushedAt(),
        fields.kind("distinct") != JsonValue.Kind.FALSE,
        fields.time("timestamp").orElse(push.pushedAt()),
        author,
        author.endsWith(GitHubAccounts.BOT_SUFFIX),
        Mentions.subject(message),
        paths.toList(),
        Mentions.parse(message));
  }

  /** Git's hash of zeros stands for a ref that does not exist. */
  private static boolean isZero(String sha) {
    return !sha.isEmpty() && sha.chars().allMatch(digit -> digit == '0');
  }
}
