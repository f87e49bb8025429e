package dev.hookline.importer.fake;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.copy;
import static dev.hookline.reconciler.api.ApiFields.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Converts the simulator's history to GitLab's webhooks. Squash and rebase merges become
 * fast-forwards.
 */
public final class GitLabWebhooks {
  /** GitLab's name for each action or status. Events with other values are left out. */
  private static final Map<String, String> NAMES =
      Map.of(
          "opened", "open",
          "closed", "close",
          "reopened", "reopen",
          "synchronize", "update",
          "labeled", "update",
          "ready_for_review", "update",
          "approved", "approved",
          "in_progress", "running",
          "success", "success",
          "failure", "failed");

  /** GitLab's webhook, and the simulator's webhook that it was made from. */
  public record Event(Webhook webhook, Webhook original) {}

  private final Map<String, String> subjects = new HashMap<>();

  private GitLabWebhooks() {}

  /** Converts a whole history, because only the push after a merge shows the merge method. */
  public static List<Event> of(List<Webhook> history) {
    GitLabWebhooks converter = new GitLabWebhooks();
    for (Webhook webhook : history) {
      for (JsonNode commit : FakeApiServer.json(webhook.body()).path("commits")) {
        converter.subjects.put(text(commit, "/id"), text(commit, "/message").split("\n", 2)[0]);
      }
    }
    return history.stream().flatMap(converter::convert).toList();
  }

  private Stream<Event> convert(Webhook original) {
    JsonNode github = FakeApiServer.json(original.body());
    Instant at = original.at();
    String action = github.path("action").asText();
    ObjectNode body =
        switch (original.eventType() + (NAMES.containsKey(action) ? "" : " " + action)) {
          case "push " -> push(github);
          case "pull_request" -> mergeRequest(github, action);
          case "pull_request_review submitted" -> review(github, at);
          case "issues" -> issue(github.get("issue"), action);
          case "deployment_status created" -> deployment(github, at);
          case "workflow_run completed" -> pipeline(github.get("workflow_run"), at);
          case "workflow_job completed" -> job(github.get("workflow_job"));
          case "release published" -> release(github.get("release"), at);
          default -> object();
        };
    if (body.isEmpty()) {
      return Stream.empty();
    }
    body.set("user", object("id", github.at("/sender/id"), "username", github.at("/sender/login")));
    body.set(
        "project",
        object(
            "id", github.at("/repository/id"),
            "path_with_namespace", github.at("/repository/full_name"),
            "web_url", github.at("/repository/html_url"),
            "default_branch", github.at("/repository/default_branch")));
    byte[] json = body.toString().getBytes(UTF_8);
    return Stream.of(
        new Event(
            new Webhook("gitlab", text(body, "/object_kind"), original.deliveryId(), at, json),
            original));
  }

  /** Returns a commit's message without the number that only GitHub adds to a squash. */
  static String message(JsonNode commit) {
    return text(commit, "/message")
        .replaceFirst(" \\(#\\d+\\)", "")
        .replaceFirst("^Merge pull request #", "Merge branch 'topic'\n\nSee merge request !");
  }

  private static ObjectNode push(JsonNode github) {
    int count = github.get("commits").size();
    ObjectNode body = copy(github).retain("ref", "before", "after");
    body.put("object_kind", "push").put("total_commits_count", count);
    github
        .get("commits")
        .valueStream()
        .skip(Math.max(0, count - 20))
        .map(commit -> copy(commit).put("message", message(commit)).remove(List.of("distinct")))
        .forEach(body.putArray("commits")::add);
    return body;
  }

  private static ObjectNode attributes(JsonNode source, String action) {
    return copy(source)
        .retain("id", "title", "created_at", "updated_at")
        .setAll(
            object(
                "iid", source.get("number"),
                "action", NAMES.get(action),
                "state", text(source, "/state").replace("open", "opened"),
                "description", source.get("body"),
                "url", source.get("html_url"),
                "author_id", source.at("/user/id"),
                "labels",
                    source.get("labels").findValues("name").stream()
                        .map(name -> object("title", name))
                        .toList()));
  }

  private ObjectNode mergeRequest(JsonNode github, String action) {
    JsonNode source = github.get("pull_request");
    ObjectNode attributes =
        attributes(source, action)
            .setAll(
                object(
                    "draft", source.get("draft"),
                    "source_project_id", source.at("/head/repo/id"),
                    "source_branch", source.at("/head/ref"),
                    "target_branch", source.at("/base/ref"),
                    "last_commit", object("id", source.at("/head/sha"))));
    if (source.hasNonNull("merged_at")) {
      String sha = text(source, "/merge_commit_sha");
      attributes
          .put("action", "merge")
          .put("state", "merged")
          .put("merge_commit_sha", subjects.get(sha).startsWith("Merge ") ? sha : null)
          .put("squash_commit_sha", subjects.get(sha).endsWith(")") ? sha : null);
    }
    ObjectNode body = object("object_kind", "merge_request", "object_attributes", attributes);
    if (action.equals("ready_for_review")) {
      body.set("changes", object("draft", object("previous", true, "current", false)));
    }
    return body;
  }

  private ObjectNode review(JsonNode github, Instant at) {
    ObjectNode approval = mergeRequest(github, "approved");
    ObjectNode mergeRequest = approval.withObjectProperty("object_attributes");
    if (text(github, "/review/state").equals("approved")) {
      mergeRequest.put("actioned_at", at.toString());
      return approval;
    }
    return object(
        "object_kind",
        "note",
        "object_attributes",
        object("id", github.at("/review/id"), "created_at", at, "updated_at", at),
        "merge_request",
        mergeRequest);
  }

  private static ObjectNode issue(JsonNode source, String action) {
    ObjectNode attributes =
        attributes(source, action).put("type", source.at("/type/name").asText("Issue"));
    attributes.set("closed_at", source.get("closed_at"));
    return object("object_kind", "issue", "object_attributes", attributes);
  }

  private static ObjectNode deployment(JsonNode github, Instant at) {
    String environment = text(github, "/deployment/environment");
    return object(
        "object_kind",
        "deployment",
        "deployment_id",
        github.at("/deployment/id"),
        "status",
        NAMES.get(text(github, "/deployment_status/state")),
        "status_changed_at",
        at,
        "environment",
        environment,
        "environment_tier",
        environment.equals("staging") ? "staging" : "production",
        "ref",
        github.at("/deployment/ref"),
        "commit_url",
        text(github, "/repository/html_url") + "/-/commit/" + text(github, "/deployment/sha"));
  }

  private static ObjectNode pipeline(JsonNode run, Instant at) {
    ObjectNode attributes =
        copy(run)
            .retain("id", "name", "created_at")
            .setAll(
                object(
                    "status", NAMES.get(text(run, "/conclusion")),
                    "source", run.get("event"),
                    "ref", run.get("head_branch"),
                    "sha", run.get("head_sha"),
                    "url", text(run, "/html_url").replace("actions/runs", "-/pipelines"),
                    "finished_at", at,
                    "duration", 90,
                    "queued_duration", 7));
    return object("object_kind", "pipeline", "object_attributes", attributes);
  }

  private static ObjectNode job(JsonNode job) {
    return object(
        "object_kind", "build",
        "pipeline_id", job.get("run_id"),
        "build_id", job.get("id"),
        "build_name", job.get("name"),
        "build_status", NAMES.get(text(job, "/conclusion")),
        "build_created_at", job.get("created_at"),
        "build_started_at", job.get("started_at"),
        "build_finished_at", job.get("completed_at"),
        "build_queued_duration", 3);
  }

  private static ObjectNode release(JsonNode release, Instant at) {
    return object(
        "object_kind",
        "release",
        "id",
        release.get("id"),
        "action",
        "create",
        "tag",
        release.get("tag_name"),
        "url",
        text(release, "/html_url").replace("releases/tag", "-/releases"),
        "commit",
        object("id", "a".repeat(40)),
        "created_at",
        at,
        "released_at",
        at);
  }
}
