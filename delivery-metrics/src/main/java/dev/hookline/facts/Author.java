package dev.hookline.facts;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.Authorship;
import dev.hookline.model.Commit;
import dev.hookline.model.PullRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The author of a change, and the team that the change counts for.
 *
 * @param login the author's most recent login name; null if it is unknown
 * @param kind {@code human}, {@code bot} or {@code agent}
 * @param teams the one {@link People#teams team} that the change counts for, or none
 */
record Author(@Nullable String login, String kind, List<String> teams) {

  static Author of(Change change, People people, String serviceTeam) {
    PullRequestHistory request = change.request();
    if (request != null) {
      return of(request.latest(), people, serviceTeam);
    }
    Commit commit = change.commits().get(0);
    People.Identity identity =
        people.byLogin(commit.origin().source(), commit.author(), commit.authorIsBot());
    return new Author(
        identity.login().isEmpty() ? null : identity.login(),
        identity.kind(),
        people.teams(identity, commit.pushedAt(), serviceTeam));
  }

  static Author of(PullRequest request, People people, String serviceTeam) {
    String source = request.origin().source();
    People.Identity identity = people.byId(source, request.authorId());
    People.Identity owner =
        identity.kind().equals("agent") ? requesterOf(request, people).orElse(identity) : identity;
    List<String> teams = people.teams(owner, request.createdAt(), serviceTeam);
    if (identity.login().isEmpty() && identity.kind().equals("human")) {
      identity = people.byLogin(source, request.authorLogin(), request.authorIsBot());
    }
    return new Author(identity.login().isEmpty() ? null : identity.login(), identity.kind(), teams);
  }

  /**
   * Returns the person who asked a coding agent for a pull request, taken to be the first human
   * assignee. Copilot assigns its pull requests to itself and to that person. Requested reviewers
   * are not used, because they may just be code owners.
   */
  private static Optional<People.Identity> requesterOf(PullRequest request, People people) {
    return request.participants().assigneeIds().stream()
        .map(id -> people.byId(request.origin().source(), id))
        .filter(assignee -> assignee.kind().equals("human"))
        .findFirst();
  }

  /**
   * Returns the author columns of a fact row. For a human author, the columns include the AI
   * assistant that a commit message or the pull request names.
   */
  Authorship columns(@Nullable PullRequest request, List<Commit> commits) {
    String assistant = kind.equals("human") ? assistantOf(request, commits) : "";
    return new Authorship(login, kind, teams, assistant.isEmpty() ? null : assistant);
  }

  private static String assistantOf(@Nullable PullRequest request, List<Commit> commits) {
    for (Commit commit : commits) {
      if (!commit.mentions().assistant().isEmpty()) {
        return commit.mentions().assistant();
      }
    }
    return request == null ? "" : request.mentions().assistant();
  }

  boolean isBot() {
    return kind.equals("bot");
  }
}
