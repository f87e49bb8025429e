package dev.hookline.provider.github;

import dev.hookline.model.ModelObject;
import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.PushReader;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.util.List;
import java.util.stream.Stream;

/** Reads GitHub's {@code push} event into the push and its commits or its tag. */
public final class GitHubPushes {

  static final List<String> PATHS =
      Stream.concat(PushReader.PATHS.stream(), Stream.of("head_commit.id", "repository.pushed_at"))
          .toList();

  private GitHubPushes() {}

  static PathTree withCommits(PathTree tree) {
    return PushReader.withCommits(tree, "author.username", "author.name");
  }

  /**
   * Returns the push, and its commits or its tag.
   *
   * @param commitCount the total number of pushed commits, for senders such as Gitea that may list
   *     only some of them; otherwise 0
   */
  public static List<ModelObject> read(ParsedEvent event, long commitCount) {
    Fields fields = event.fields();
    return PushReader.read(
        event,
        new PushReader.Details(
            fields.time("repository.pushed_at").orElse(event.receipt().receivedAt()),
            fields.text(GitHubPayloads.DEFAULT_BRANCH),
            fields.string("head_commit.id"),
            commitCount,
            GitHubPushes::author));
  }

  static Actor author(Fields commit) {
    String name = commit.firstText("author.username", "author.name");
    return new Actor(
        "", name, name.endsWith(GitHubAccounts.BOT_SUFFIX) ? ActorKind.BOT : ActorKind.HUMAN);
  }
}
