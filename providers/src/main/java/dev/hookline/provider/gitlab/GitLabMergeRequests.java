package dev.hookline.provider.gitlab;

import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.PartChange;
import dev.hookline.model.Participants;
import dev.hookline.model.PullRequest;
import dev.hookline.model.PullRequestChange;
import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.StateRank;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.JsonValue;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads GitLab's {@code merge_request} event into the merge request's current state, a row for the
 * action, such as {@code merge}, and a review if the action is an approval.
 */
final class GitLabMergeRequests {
  static final List<String> PATHS =
      PathTree.paths(
          """
    object_attributes: id iid title description author_id state draft work_in_progress url
    object_attributes: created_at updated_at merged_at merge_commit_sha squash_commit_sha
    object_attributes: last_commit.id source_project_id source_branch target_branch
    object_attributes: assignee_ids reviewer_ids additions deletions changed_files system_action
    """);

  private GitLabMergeRequests() {}

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields().at("object_attributes");
    List<ModelObject> objects = new ArrayList<>(GitLabReviews.readApproval(event));
    objects.addAll(GitLabReviews.readSubmission(event));
    Optional<Instant> updatedAt = fields.time("updated_at");
    if (fields.number("id").orElse(0) == 0 || updatedAt.isEmpty()) {
      return objects;
    }
    PullRequest pullRequest = pullRequest(event, fields, updatedAt.get());
    // GitLab sends no closed_at, so a closed merge request is stored only from its closing event.
    // Otherwise a later edit would move the closing time.
    if (!pullRequest.state().equals("closed") || event.action().equals("closed")) {
      objects.add(pullRequest);
    }
    objects.add(PullRequestChange.of(pullRequest, updatedAt.get(), event.action()));
    PartChange.Target target =
        new PartChange.Target(
            pullRequest.origin(), "pull_request", pullRequest.id(), updatedAt.get());
    objects.addAll(GitLabPartChanges.read(event.fields(), target, ""));
    return objects;
  }

  private static PullRequest pullRequest(ParsedEvent event, Fields fields, Instant updatedAt) {
    boolean merged = fields.string("state").equals("merged");
    boolean closed = fields.string("state").equals("closed");
    Instant mergedAt = merged ? fields.time("merged_at").orElse(updatedAt) : null;
    int parts =
        GitLabIssues.labels(event.fields()).size()
            + fields.strings("assignee_ids").size()
            + fields.strings("reviewer_ids").size();
    StateRank.Snapshot snapshot =
        new StateRank.Snapshot(event.action(), updatedAt, closed, /* closedAt= */ null, parts);
    String unmergedState = closed ? "closed" : "open";
    // The payload has only the author's id, unless the author caused the event.
    Actor actor = event.subject().actor();
    Actor author = actor.id().equals(fields.id("author_id")) ? actor : Actor.NONE;
    return new PullRequest(
        // Older GitLab versions send no merged_at, so updated_at is used. The earliest event after
        // the merge wins, so that later edits do not move that time.
        merged
            ? event.earliest(updatedAt)
            : event.latest(updatedAt, snapshot.rank(), snapshot.sequence()),
        event.repoId(),
        fields.number("iid").orElse(0),
        fields.number("id").orElse(0),
        fields.text("title"),
        fields.id("author_id"),
        author.login(),
        /* authorIsBot= */ author.kind() == ActorKind.BOT,
        /* state= */ merged ? "merged" : unmergedState,
        fields.isTrue("draft") || fields.isTrue("work_in_progress"),
        fields.time("created_at").orElse(updatedAt),
        mergedAt,
        /* closedAt= */ closed ? updatedAt : mergedAt,
        // A fast-forward makes no merge commit.
        /* mergeCommitSha= */ merged
            ? fields.firstText("merge_commit_sha", "squash_commit_sha", "last_commit.id")
            : "",
        /* headRepoId= */ fields.number("source_project_id").orElse(0),
        /* headRef= */ fields.text("source_branch"),
        /* headSha= */ fields.string("last_commit.id"),
        /* baseRef= */ fields.text("target_branch"),
        /* baseSha= */ "",
        // Only an import sends the size.
        fields.numberOrNull("additions"),
        fields.numberOrNull("deletions"),
        fields.numberOrNull("changed_files"),
        fields.text("url"),
        Mentions.parse(fields.text("title") + "\n" + fields.text("description")),
        GitLabIssues.labels(event.fields()),
        new Participants(
            fields.strings("assignee_ids"),
            event.fields().values("reviewers", "username"),
            /* requestedTeams= */ List.of(),
            // GitLab omits "reviewers" if it is empty but always sends "reviewer_ids", so the
            // latter shows whether the reviewers are known.
            fields.kind("reviewer_ids") == JsonValue.Kind.ARRAY));
  }
}
