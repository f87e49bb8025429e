package dev.hookline.importer.github;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.copy;
import static dev.hookline.reconciler.api.ApiFields.id;
import static dev.hookline.reconciler.api.ApiFields.isBefore;
import static dev.hookline.reconciler.api.ApiFields.text;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Emits the webhook events for issues, and for the comments on issues and pull requests. */
final class IssueEvents {
  private static final Set<String> ACTIONS =
      Set.of("closed", "reopened", "labeled", "unlabeled", "assigned", "unassigned");

  private IssueEvents() {}

  static void emitIncidents(GitHubRepositoryStep repository) {
    repository.forEach(
        "issue",
        list(repository).filter(issue -> isIncident(repository, issue)),
        issue -> emitIssue(repository, issue));
  }

  /** Emits the issues that are not incidents, and the comments on all issues and pull requests. */
  static void emitOtherIssues(GitHubRepositoryStep repository) {
    Map<String, JsonNode> byNumber = new HashMap<>();
    List<JsonNode> olderIssues = new ArrayList<>();
    repository.forEach(
        "issue",
        list(repository),
        issue -> {
          ObjectNode summary = copy(issue).retain("id", "number", "html_url", "pull_request");
          summary.set("user", object("id", issue.at("/user/id")));
          byNumber.put(text(issue, "/number"), summary);
          if (repository.isOlderThanStart(issue) && issue.path("comments").asInt(1) > 0) {
            olderIssues.add(summary);
          }
          if (!issue.hasNonNull("pull_request") && !isIncident(repository, issue)) {
            emitIssue(repository, issue);
          }
        });
    if (!byNumber.isEmpty()) {
      // Newest first, because GitHub truncates long lists.
      emitComments(
          repository,
          "/issues/comments?sort=created&direction=desc&since=" + repository.since(),
          byNumber);
    }
    repository.forEach(
        "issue",
        olderIssues.stream(),
        issue ->
            emitComments(repository, "/issues/" + id(issue, "/number") + "/comments", byNumber));
  }

  private static void emitComments(
      GitHubRepositoryStep repository, String list, Map<String, JsonNode> issuesByNumber) {
    repository.forEach(
        "comment",
        repository.list(list),
        comment -> {
          JsonNode issue = issuesByNumber.get(GitHubRepositoryStep.number(comment, "/issue_url"));
          if (issue != null) {
            repository.emit(
                "issue_comment",
                time(comment, "/created_at"),
                comment.path("user"),
                object("action", "created", "issue", issue, "comment", comment));
          }
        });
  }

  /** Lists the issues oldest first, so that new issues do not shift the pages. */
  private static Stream<JsonNode> list(GitHubRepositoryStep repository) {
    return repository.list(
        "/issues?state=all&sort=created&direction=asc&since=" + repository.since());
  }

  private static boolean isIncident(GitHubRepositoryStep repository, JsonNode issue) {
    return !issue.hasNonNull("pull_request")
        && repository
            .catalog()
            .incidents()
            .matches(
                issue.at("/type/name").asText(), issue.path("labels").findValuesAsText("name"));
  }

  private static void emitIssue(GitHubRepositoryStep repository, JsonNode issue) {
    List<JsonNode> changes =
        repository
            .list("/issues/" + id(issue, "/number") + "/events")
            .filter(change -> ACTIONS.contains(change.path("event").asText()))
            .sorted(Comparator.comparing(change -> time(change, "/created_at")))
            .toList();
    ObjectNode state = copy(issue).without("closed_by");
    emitChange(repository, state, change("opened", issue.path("created_at"), issue.path("user")));
    changes.forEach(change -> emitChange(repository, state, change));
    // An issue that was migrated from another tracker may be closed without a "closed" event, so
    // one is added, unless the issue was reopened after it was listed.
    if (text(issue, "/state").equals("closed")
        && !state.hasNonNull("closed_at")
        && changes.stream()
            .filter(change -> text(change, "/event").equals("reopened"))
            .allMatch(change -> isBefore(change, "/created_at", time(issue, "/closed_at")))) {
      emitChange(
          repository, state, change("closed", issue.path("closed_at"), issue.path("closed_by")));
    }
  }

  /** Builds an entry in the format of GitHub's list of issue events. */
  private static JsonNode change(String action, JsonNode at, JsonNode actor) {
    return object("event", action, "created_at", at, "actor", actor);
  }

  private static void emitChange(
      GitHubRepositoryStep repository, ObjectNode state, JsonNode change) {
    String action = text(change, "/event");
    Instant at = time(change, "/created_at");
    if (action.equals("closed")) {
      state.put("state", "closed").put("closed_at", at.toString());
    } else if (action.endsWith("opened")) {
      state.put("state", "open").putNull("closed_at");
    }
    ObjectNode payload = copy(change).retain("label", "assignee").put("action", action);
    ObjectNode issue = state.deepCopy().put("updated_at", at.toString());
    // The state reason, such as "not planned", applies only while the issue is closed.
    payload.set("issue", issue.hasNonNull("closed_at") ? issue : issue.without("state_reason"));
    repository.emit("issues", at, change.path("actor"), payload);
  }
}
