package dev.hookline.provider.github;

import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.PartChange;
import dev.hookline.model.Participants;
import dev.hookline.model.PullRequest;
import dev.hookline.model.PullRequestChange;
import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.StateRank;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.JsonValue;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reads GitHub's {@code pull_request} event into two rows: the pull request's current state, and a
 * {@link PullRequestChange} with the action, such as {@code opened}.
 */
final class GitHubPullRequests {
  static final List<String> PATHS =
      PathTree.paths(
          GitHubPartChanges.PATHS
              + """
    pull_request: id number title body state draft merged html_url merge_commit_sha
    pull_request: created_at updated_at merged_at closed_at additions deletions changed_files
    pull_request: head.ref head.sha head.repo.id base.ref base.sha
    pull_request: user user.id user.login user.type
    """);

  private GitHubPullRequests() {}

  static PathTree withLists(PathTree tree) {
    return GitHubIssues.withLabels(tree, "pull_request")
        .withValues("pull_request.requested_teams", "slug");
  }

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields().at("pull_request");
    long id = fields.number("id").orElse(0);
    Optional<Instant> createdAt = fields.time("created_at");
    Optional<Instant> updatedAt = fields.time("updated_at");
    if (event.repoId() == 0 || id == 0 || createdAt.isEmpty() || updatedAt.isEmpty()) {
      return List.of();
    }
    boolean merged = fields.isTrue("merged") || fields.time("merged_at").isPresent();
    boolean closed = fields.string("state").equals("closed");
    int parts =
        GitHubIssues.labels(fields).size()
            + fields.values("assignees", "id").size()
            + fields.values("requested_reviewers", "login").size()
            + fields.values("requested_teams", "slug").size();
    // Nothing reopens a merged pull request.
    Instant closedAt = merged ? null : fields.time("closed_at").orElse(null);
    StateRank.Snapshot snapshot =
        new StateRank.Snapshot(event.action(), updatedAt.get(), closed, closedAt, parts);
    int rank = merged ? StateRank.FINAL : snapshot.rank();
    String unmergedState = closed ? "closed" : "open";
    Actor author = GitHubAccounts.read(fields, "user");
    PullRequest pullRequest =
        new PullRequest(
            event.latest(updatedAt.get(), rank, snapshot.sequence()),
            event.repoId(),
            fields.number("number").orElse(0),
            id,
            fields.text("title"),
            /* authorId= */ author.kind() == ActorKind.GHOST ? "" : author.id(),
            author.login(),
            /* authorIsBot= */ author.kind() == ActorKind.BOT,
            /* state= */ merged ? "merged" : unmergedState,
            fields.isTrue("draft"),
            createdAt.get(),
            /* mergedAt= */ merged ? fields.time("merged_at").orElse(null) : null,
            /* closedAt= */ closed ? fields.time("closed_at").orElse(null) : null,
            // In an open pull request, this field names GitHub's test merge.
            /* mergeCommitSha= */ merged ? fields.string("merge_commit_sha") : "",
            fields.number("head.repo.id").orElse(0),
            fields.text("head.ref"),
            fields.string("head.sha"),
            fields.text("base.ref"),
            fields.string("base.sha"),
            fields.numberOrNull("additions"),
            fields.numberOrNull("deletions"),
            fields.numberOrNull("changed_files"),
            fields.text("html_url"),
            Mentions.parse(fields.text("title") + "\n" + fields.text("body")),
            GitHubIssues.labels(fields),
            participants(fields));
    boolean hasTime = event.time().source() != EventTimeSource.RECEIVED;
    return GitHubPartChanges.append(
        List.of(
            pullRequest,
            PullRequestChange.of(
                pullRequest,
                hasTime ? event.time().payloadTime() : updatedAt.get(),
                event.action())),
        event,
        new PartChange.Target(pullRequest.origin(), "pull_request", id, updatedAt.get()));
  }

  private static Participants participants(Fields fields) {
    return new Participants(
        fields.values("assignees", "id"),
        fields.values("requested_reviewers", "login"),
        fields.values("requested_teams", "slug"),
        fields.kind("requested_reviewers") == JsonValue.Kind.ARRAY);
  }
}
