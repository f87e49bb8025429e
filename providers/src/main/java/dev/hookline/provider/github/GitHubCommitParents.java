package dev.hookline.provider.github;

import dev.hookline.model.Commit;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the {@code commit_parents} event, in which the worker reports the parents of commits, as
 * fetched from GitHub's API. The event only corrects the commit graph; its commits do not count as
 * changes in the delivery metrics.
 */
public final class GitHubCommitParents {
  /** The event type, which Hookline defines. GitHub sends no such webhook. */
  public static final String EVENT_TYPE = "commit_parents";

  private static final String COMMITS = "commits";
  private static final String COMMITTED_AT = "committed_at";

  private GitHubCommitParents() {}

  static PathTree withCommits(PathTree tree) {
    return tree.withElements(
        COMMITS,
        List.of(
            "id",
            "parents",
            "timestamp",
            COMMITTED_AT,
            "message",
            "author.username",
            "author.name"),
        commit -> !commit.string("id").isEmpty() && commit.time(COMMITTED_AT).isPresent());
  }

  static List<ModelObject> read(ParsedEvent event) {
    List<ModelObject> commits = new ArrayList<>();
    if (event.repoId() != 0) {
      for (Fields commit : event.fields().elements(COMMITS)) {
        commits.add(commit(event, commit, commits.size() + 1));
      }
    }
    return commits;
  }

  private static Commit commit(ParsedEvent event, Fields fields, int position) {
    Instant committedAt = fields.time(COMMITTED_AT).orElseThrow();
    Actor author = GitHubPushes.author(fields);
    String message = fields.text("message");
    return new Commit(
        event.earliest(committedAt),
        event.repoId(),
        /* sha= */ fields.string("id"),
        position,
        /* branch= */ "",
        /* onDefaultBranch= */ false,
        /* pushedAt= */ committedAt,
        /* isNew= */ false,
        /* authoredAt= */ fields.time("timestamp").orElse(committedAt),
        author.login(),
        /* authorIsBot= */ author.kind() == ActorKind.BOT,
        Mentions.subject(message),
        /* paths= */ List.of(),
        fields.strings("parents"),
        Mentions.parse(message));
  }
}
