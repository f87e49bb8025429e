package dev.hookline.importer.github;

import static dev.hookline.importer.Payloads.object;
import static dev.hookline.importer.api.ApiFields.copy;
import static dev.hookline.importer.api.ApiFields.id;
import static dev.hookline.importer.api.ApiFields.text;
import static dev.hookline.importer.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The events of issues, and the comments on issues and pull requests. */
final class IssueEvents {
  private static final Set<String> ACTIONS =
      Set.of("closed", "reopened", "labeled", "unlabeled", "assigned", "unassigned");

  private IssueEvents() {}

  static void offerAll(RepositoryEvents repository) {
    Map<String, JsonNode> byNumber = new HashMap<>();
    repository
        .list("/issues?state=all&" + repository.changedSince())
        .forEach(
            issue -> {
              ObjectNode summary = copy(issue).retain("id", "number", "html_url", "pull_request");
              summary.set("user", object("id", issue.at("/user/id")));
              byNumber.put(text(issue, "/number"), summary);
              if (!issue.hasNonNull("pull_request")) {
                issue(repository, issue);
              }
            });
    repository
        .list("/issues/comments?" + repository.changedSince())
        .forEach(
            comment -> {
              JsonNode issue = byNumber.get(RepositoryEvents.number(comment, "/issue_url"));
              if (issue != null) {
                repository.offer(
                    "issue_comment",
                    time(comment, "/created_at"),
                    comment.path("user"),
                    object("action", "created", "issue", issue, "comment", comment));
              }
            });
  }

  private static void issue(RepositoryEvents repository, JsonNode issue) {
    List<JsonNode> changes =
        repository
            .list("/issues/" + id(issue, "/number") + "/events")
            .filter(change -> ACTIONS.contains(change.path("event").asText()))
            .sorted(Comparator.comparing(change -> time(change, "/created_at")))
            .toList();
    ObjectNode state = copy(issue).remove(List.of("closed_by", "state_reason"));
    change(
        repository,
        state,
        object(
            "event",
            "opened",
            "created_at",
            issue.path("created_at"),
            "actor",
            issue.path("user")));
    changes.forEach(change -> change(repository, state, change));
    // An issue from another tracker may be closed without an event.
    if (text(issue, "/state").equals("closed")
        && changes.stream().noneMatch(change -> text(change, "/event").equals("closed"))) {
      change(
          repository,
          state,
          object(
              "event",
              "closed",
              "created_at",
              issue.path("closed_at"),
              "actor",
              issue.path("closed_by")));
    }
  }

  private static void change(RepositoryEvents repository, ObjectNode state, JsonNode change) {
    String action = text(change, "/event");
    Instant at = time(change, "/created_at");
    if (action.equals("closed")) {
      state.put("state", "closed").put("closed_at", at.toString());
    } else if (action.endsWith("opened")) {
      state.put("state", "open").putNull("closed_at");
    }
    ObjectNode payload = copy(change).retain("label", "assignee").put("action", action);
    payload.set("issue", state.put("updated_at", at.toString()));
    repository.offer("issues", at, change.path("actor"), payload);
  }
}
