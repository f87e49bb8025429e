package dev.hookline.importer.gitlab;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.id;
import static dev.hookline.reconciler.api.ApiFields.text;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.importer.host.PullRequestBranches;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Emits the webhook events for one merge request, built from its entry in the REST API's list and
 * its details from {@code MergeRequests.graphql}. GitLab gives the times of approvals and draft
 * changes only in system notes, so this class parses their text, which is always in English.
 */
final class MergeRequestEvents {
  private static final String TYPE = "merge_request";
  private static final String APPROVED = "approved this merge request";
  private static final String READY = "marked this merge request as **ready**";
  private static final String DRAFT = "marked this merge request as **draft**";

  private final ProjectStep project;
  private final JsonNode listed;
  private final JsonNode details;

  MergeRequestEvents(ProjectStep project, JsonNode listed, JsonNode details) {
    this.project = project;
    this.listed = listed;
    this.details = details;
  }

  /**
   * Emits events for the merge request's opening, its comments, approvals and draft changes, and
   * its current state. Pass the notes oldest first.
   */
  void emitAll(List<JsonNode> notes) {
    boolean openedAsDraft =
        notes.stream()
            .filter(note -> says(note, READY) || says(note, DRAFT))
            .findFirst()
            .map(note -> says(note, READY))
            .orElse(listed.path("draft").asBoolean());
    Instant createdAt = time(listed, "/created_at");
    emit(
        listed.path("author"), attributes("open", "opened", createdAt).put("draft", openedAsDraft));
    project.forEach("note", notes.stream(), this::emitNote);
    switch (text(listed, "/state")) {
      case "merged" ->
          emit(
              listed.path("merge_user"),
              attributes("merge", "merged", endedAt()).put("merged_at", endedAt().toString()));
      case "closed" -> emit(listed.path("closed_by"), attributes("close", "closed", endedAt()));
      default -> {
        if (endedAt().isAfter(createdAt)) {
          emit(object(), attributes("update", "opened", endedAt()));
        }
      }
    }
  }

  /** Returns when the merge request was merged or closed, or otherwise when it was last updated. */
  private Instant endedAt() {
    String field = text(listed, "/state") + "_at";
    return time(listed, listed.hasNonNull(field) ? "/" + field : "/updated_at");
  }

  private void emitNote(JsonNode note) {
    Instant at = time(note, "/createdAt");
    JsonNode author = note.path("author");
    ObjectNode ids =
        object(
            "id",
            listed.path("id"),
            "iid",
            listed.path("iid"),
            "author_id",
            listed.at("/author/id"));
    if (!note.path("system").asBoolean()) {
      ObjectNode comment =
          object("id", ProjectStep.numericId(note), "created_at", at, "updated_at", at);
      project.emit("note", at, author, object("object_attributes", comment, TYPE, ids));
    } else if (says(note, APPROVED)) {
      ids.put("action", "approval").put("actioned_at", at.toString());
      project.emit(TYPE, at, author, object("object_attributes", ids));
    } else if ((says(note, READY) || says(note, DRAFT)) && !isAfterClosing(at)) {
      boolean draft = says(note, DRAFT);
      ObjectNode payload =
          object(
              "object_attributes", attributes("update", "opened", at).put("draft", draft),
              "changes", object("draft", object("previous", !draft, "current", draft)));
      project.emit(TYPE, at, author, payload);
    }
  }

  private boolean isAfterClosing(Instant at) {
    return List.of("merged", "closed").contains(text(listed, "/state")) && at.isAfter(endedAt());
  }

  private static boolean says(JsonNode note, String text) {
    return note.path("system").asBoolean() && note.path("body").asText().startsWith(text);
  }

  private ObjectNode attributes(String action, String state, Instant at) {
    ObjectNode attributes = ProjectIssues.commonAttributes(listed, action, state, at);
    for (String field :
        List.of(
            "draft",
            "source_project_id",
            "source_branch",
            "target_branch",
            "merge_commit_sha",
            "squash_commit_sha")) {
      attributes.set(field, listed.get(field));
    }
    return attributes.setAll(
        object(
            "last_commit", object("id", listed.path("sha")),
            "additions", details.at("/diffStatsSummary/additions"),
            "deletions", details.at("/diffStatsSummary/deletions"),
            "changed_files", details.at("/diffStatsSummary/fileCount")));
  }

  private void emit(JsonNode user, ObjectNode attributes) {
    project.emit(
        TYPE, time(attributes, "/updated_at"), user, ProjectIssues.payload(listed, attributes));
  }

  void addBranch(PullRequestBranches branches) {
    long number = id(listed, "/iid");
    boolean isFork = listed.path("source_project_id").asLong() != id(project.project(), "/id");
    List<String> files = details.path("diffStats").findValuesAsText("path");
    branches.add(
        new PullRequestBranches.Head(
            number,
            isFork ? PullRequestHistory.forkBranch(number) : text(listed, "/source_branch"),
            time(listed, "/created_at"),
            endedAt(),
            listed.path("author"),
            commits(),
            files));
    if (text(listed, "/state").equals("merged")) {
      // A fast-forward makes no merge commit.
      String lastCommit = listed.path("squash_commit_sha").asText(listed.path("sha").asText(""));
      branches.addMerge(
          text(listed, "/target_branch"),
          listed.path("merge_commit_sha").asText(lastCommit),
          files);
    }
  }

  /** Returns the commits, oldest first. GitLab lists them newest first. */
  private List<ObjectNode> commits() {
    List<ObjectNode> commits = new ArrayList<>();
    for (JsonNode commit : details.at("/commits/nodes")) {
      commits.add(
          object(
              "id", commit.path("sha"),
              "timestamp", commit.path("authoredDate"),
              "message", commit.path("message"),
              "author",
                  object("name", commit.path("authorName"), "email", commit.path("authorEmail"))));
    }
    Collections.reverse(commits);
    return commits;
  }
}
