package dev.hookline.provider.gitlab;

import dev.hookline.model.Commit;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.PushReader;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads a GitLab push, and its commits or its tag. GitLab sends no time for a push, so the time of
 * receipt is used, or {@link GitLabProvider#DELIVERED_AT} for a recovered or imported push.
 */
final class GitLabPushes {
  static final List<String> PATHS =
      Stream.concat(PushReader.PATHS.stream(), Stream.of("checkout_sha", "total_commits_count"))
          .toList();

  private GitLabPushes() {}

  static PathTree withCommits(PathTree tree) {
    return PushReader.withCommits(tree, "author.name", "author.email");
  }

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields();
    return PushReader.read(
        event,
        new PushReader.Details(
            event.time().eventTime(),
            fields.text(GitLabPayloads.DEFAULT_BRANCH),
            fields.firstText("checkout_sha", "after"),
            fields.number("total_commits_count").orElse(0),
            GitLabPushes::author));
  }

  /** Reads the event in which the worker sends all commits of a push that is already stored. */
  static List<ModelObject> readFetched(ParsedEvent event) {
    return read(event).stream().filter(Commit.class::isInstance).toList();
  }

  /**
   * Reads a commit's author, for whom GitLab sends no account id. The author is a bot if the name
   * or the local part of the email address is a bot's username.
   */
  private static Actor author(Fields commit) {
    String name = commit.string("author.name");
    String mailbox = commit.string("author.email").split("@", 2)[0];
    boolean isBot = GitLabPayloads.isBot(name) || GitLabPayloads.isBot(mailbox);
    return new Actor("", name, isBot ? ActorKind.BOT : ActorKind.HUMAN);
  }
}
