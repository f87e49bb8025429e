package dev.hookline.facts.history;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.TestObjects.Delivery;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.revwalk.RevCommit;
import org.jspecify.annotations.Nullable;

/**
 * Simulates GitHub for one repository: it moves the refs, and derives the webhooks from the git
 * history.
 */
final class GitHub {

  private final GitRepository git;
  private final List<Delivery> deliveries = new ArrayList<>();
  private final Set<ObjectId> pushed = new HashSet<>();

  GitHub(GitRepository git) {
    this.git = git;
  }

  List<Delivery> deliveries() {
    return List.copyOf(deliveries);
  }

  RevCommit tip(String branch) throws IOException {
    return requireNonNull(git.find("refs/heads/" + branch), branch);
  }

  /**
   * Moves a ref, or deletes it if {@code after} is null. The webhook lists {@code before..after},
   * and for a new ref the commits that no other ref has. It names no parents, and dates each commit
   * by its committer. No push here reaches GitHub's limit of 2,048 commits.
   */
  void push(String ref, @Nullable RevCommit after, Instant at) throws IOException {
    RevCommit before = git.find(ref);
    ObjectNode body = body();
    body.withObjectProperty("repository").put("pushed_at", at.getEpochSecond());
    body.put("ref", ref)
        .put("before", ObjectId.toString(before))
        .put("after", ObjectId.toString(after))
        .put("created", before == null)
        .put("deleted", after == null)
        .put("forced", before != null && after != null && !git.contains(after, before))
        .putNull("head_commit");
    ArrayNode commits = body.putArray("commits");
    if (after != null) {
      body.set("head_commit", commit(after));
      for (RevCommit commit : git.log(after, before == null ? git.tips() : List.of(before))) {
        commits.add(commit(commit));
        pushed.add(commit);
      }
    }
    git.update(ref, after);
    send("push", body, at);
  }

  /** Sends a pull request webhook. For a merge, call it before moving the base branch. */
  void pullRequest(String action, Topic topic, Instant at) throws IOException {
    git.update("refs/pull/" + topic.number + "/head", topic.head);
    RevCommit merge = topic.mergeCommit;
    ObjectNode body = body().put("action", action).put("number", topic.number);
    ObjectNode request =
        body.putObject("pull_request")
            .put("id", 9000 + topic.number)
            .put("number", topic.number)
            .put("title", topic.title())
            .put("state", merge == null ? "open" : "closed")
            .put("draft", false)
            .put("merged", merge != null)
            .put("created_at", topic.createdAt.toString())
            .put("updated_at", at.toString())
            .put("merged_at", merge == null ? null : at.toString())
            .put("closed_at", merge == null ? null : at.toString())
            .put("merge_commit_sha", merge == null ? null : merge.name());
    request.set("user", body.get("sender"));
    side(request.putObject("head"), topic.branch, topic.head, topic.isFork);
    side(request.putObject("base"), topic.base, tip(topic.base), false);
    send("pull_request", body, at);
  }

  /** Reports a successful deployment to production. */
  void deployment(long id, String ref, RevCommit commit, Instant createdAt, Instant at) {
    ObjectNode body = body().put("action", "created");
    body.putObject("deployment")
        .put("id", id)
        .put("sha", commit.name())
        .put("ref", ref)
        .put("environment", "production")
        .put("created_at", createdAt.toString());
    body.putObject("deployment_status")
        .put("id", id)
        .put("state", "success")
        .put("environment", "production")
        .put("created_at", at.toString())
        .put("updated_at", at.toString());
    send("deployment_status", body, at);
  }

  private ObjectNode commit(RevCommit commit) {
    ObjectNode node =
        JsonNodeFactory.instance
            .objectNode()
            .put("id", commit.name())
            .put("distinct", !pushed.contains(commit))
            .put("message", commit.getFullMessage())
            .put("timestamp", commit.getCommitterIdent().getWhenAsInstant().toString());
    node.putObject("author").put("username", commit.getAuthorIdent().getName());
    git.added(commit).forEach(node.putArray("added")::add);
    return node;
  }

  private static void side(ObjectNode side, String branch, RevCommit commit, boolean isFork) {
    side.put("ref", branch).put("sha", commit.name());
    side.putObject("repo").put("id", RandomHistory.REPO_ID + (isFork ? 1 : 0));
  }

  private static ObjectNode body() {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    body.putObject("sender").put("id", 7).put("login", "mira").put("type", "User");
    body.putObject("repository")
        .put("id", RandomHistory.REPO_ID)
        .put("full_name", "acme/shop")
        .put("default_branch", RandomHistory.MAIN);
    return body;
  }

  private void send(String eventType, ObjectNode body, Instant at) {
    deliveries.add(new Delivery("github", eventType, body.toString(), at.plusSeconds(1)));
  }
}
