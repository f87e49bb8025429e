package dev.hookline.importer.github;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.importer.github.GraphQlAccounts.account;
import static dev.hookline.reconciler.api.ApiFields.copy;
import static dev.hookline.reconciler.api.ApiFields.id;
import static dev.hookline.reconciler.api.ApiFields.text;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Emits the webhook events for pull requests, their reviews and their review comments. Each event
 * shows the pull request's state at the time of the event, but its title, labels, assignees and
 * size as they are now.
 */
final class PullRequestEvents {
  private static final Map<String, String> ACTIONS =
      Map.of(
          "ReadyForReviewEvent", "ready_for_review",
          "ConvertToDraftEvent", "converted_to_draft",
          "ClosedEvent", "closed",
          "ReopenedEvent", "reopened");

  private final GitHubRepositoryStep repository;

  PullRequestEvents(GitHubRepositoryStep repository) {
    this.repository = repository;
  }

  static void emitReviewComments(GitHubRepositoryStep repository) {
    PullRequestEvents events = new PullRequestEvents(repository);
    Map<String, ObjectNode> summaries = repository.pullRequests().byNumber();
    // Read the pull requests again if the earlier step failed, covered a shorter period, or ran in
    // a process that was interrupted.
    if (!repository.pullRequests().isCompleteSince(repository.since())) {
      new PullRequestPages(repository)
          .forEach(node -> summaries.put(text(node, "/number"), summary(node)));
    }
    if (!summaries.isEmpty()) {
      events.emitCommentsOf(
          "/pulls/comments?sort=created&direction=desc&since=" + repository.since());
    }
    repository.forEach(
        "pull request",
        summaries.values().stream().filter(repository::isOlderThanStart),
        summary -> events.emitCommentsOf("/pulls/" + id(summary, "/number") + "/comments"));
    repository.pullRequests().clear();
  }

  private void emitCommentsOf(String list) {
    repository.forEach("comment", repository.list(list), this::emitReviewComment);
  }

  private static ObjectNode summary(JsonNode node) {
    return object(
        "id", id(node, "/fullDatabaseId"),
        "number", id(node, "/number"),
        "html_url", node.path("url"),
        "user", account(node.path("author")),
        "created_at", time(node, "/createdAt"));
  }

  void emit(JsonNode node) {
    ObjectNode summary = summary(node);
    repository.pullRequests().byNumber().put(text(node, "/number"), summary);
    emitTransitions(node, withDetails(node, summary));
    for (JsonNode review : node.at("/reviews/nodes")) {
      repository.attempt("a review of pull request", node, () -> emitReview(review, summary));
    }
  }

  private void emitReview(JsonNode review, ObjectNode summary) {
    String state = text(review, "/state").toLowerCase(Locale.ROOT);
    if (!state.equals("pending")) {
      emitReviewEvent("submitted", time(review, "/submittedAt"), review, state, summary);
    }
    if (state.equals("dismissed")) {
      emitReviewEvent("dismissed", time(review, "/updatedAt"), review, state, summary);
    }
  }

  private static ObjectNode withDetails(JsonNode node, ObjectNode summary) {
    ObjectNode pullRequest = summary.deepCopy().put("state", "open").put("merged", false);
    JsonNode headId = node.at("/headRepository/databaseId");
    pullRequest.set(
        "head",
        object(
            "ref", node.path("headRefName"),
            "sha", node.path("headRefOid"),
            "repo", headId.isNumber() ? object("id", headId) : null));
    pullRequest.set("base", object("ref", node.path("baseRefName")));
    pullRequest.set("title", node.get("title"));
    pullRequest.set("body", node.get("body"));
    pullRequest.putArray("labels").addAll(node.at("/labels/nodes").valueStream().toList());
    pullRequest
        .putArray("assignees")
        .addAll(node.at("/assignees/nodes").valueStream().map(GraphQlAccounts::account).toList());
    pullRequest.set("additions", node.get("additions"));
    pullRequest.set("deletions", node.get("deletions"));
    pullRequest.set("changed_files", node.get("changedFiles"));
    return pullRequest;
  }

  private void emitTransitions(JsonNode node, ObjectNode state) {
    List<JsonNode> items = node.at("/timelineItems/nodes").valueStream().toList();
    List<String> actions =
        items.stream()
            .map(item -> ACTIONS.getOrDefault(item.path("__typename").asText(), ""))
            .toList();
    state.put(
        "draft",
        actions.stream()
            .filter(Set.of("ready_for_review", "converted_to_draft")::contains)
            .findFirst()
            .map("ready_for_review"::equals)
            .orElse(node.path("isDraft").asBoolean()));
    emitTransition("opened", time(node, "/createdAt"), node.path("author"), state);
    JsonNode closer = node.path("mergedBy");
    for (int i = 0; i < items.size(); i++) {
      JsonNode item = items.get(i);
      // The final close event is built below from the pull request's own fields, because a merge
      // may have no "closed" item in the timeline.
      if (actions.get(i).equals("closed") && i > actions.lastIndexOf("reopened")) {
        closer = item.path("actor");
      } else if (!actions.get(i).isEmpty()) {
        emitTransition(actions.get(i), time(item, "/createdAt"), item.path("actor"), state);
      }
    }
    if (node.path("closed").asBoolean()) {
      state.put("merged", node.hasNonNull("mergedAt")).set("merged_at", node.get("mergedAt"));
      state.put("merge_commit_sha", node.at("/mergeCommit/oid").textValue());
      emitTransition("closed", time(node, "/closedAt"), closer, state);
    }
  }

  private void emitTransition(String action, Instant at, JsonNode actor, ObjectNode state) {
    switch (action) {
      case "ready_for_review" -> state.put("draft", false);
      case "converted_to_draft" -> state.put("draft", true);
      case "closed" -> state.put("state", "closed").put("closed_at", at.toString());
      default -> state.put("state", "open").putNull("closed_at");
    }
    state.put("updated_at", at.toString());
    repository.emit(
        "pull_request", at, account(actor), object("action", action, "pull_request", state));
  }

  private void emitReviewEvent(
      String action, Instant at, JsonNode node, String state, ObjectNode summary) {
    JsonNode reviewer = account(node.path("author"));
    JsonNode review =
        object(
            "id",
            id(node, "/fullDatabaseId"),
            "state",
            state,
            "user",
            reviewer,
            "author_association",
            node.path("authorAssociation"),
            "submitted_at",
            node.path("submittedAt"));
    repository.emit(
        "pull_request_review",
        at,
        reviewer,
        object(
            "action", action,
            "review", review,
            "pull_request", summary.deepCopy().put("updated_at", at.toString())));
  }

  private void emitReviewComment(JsonNode comment) {
    String number = GitHubRepositoryStep.number(comment, "/pull_request_url");
    JsonNode pullRequest = repository.pullRequests().byNumber().get(number);
    if (pullRequest != null) {
      repository.emit(
          "pull_request_review_comment",
          time(comment, "/created_at"),
          comment.path("user"),
          object(
              "action",
              "created",
              "comment",
              copy(comment).without("diff_hunk"),
              "pull_request",
              pullRequest));
    }
  }
}
