package dev.hookline.importer.standin;

import static dev.hookline.importer.Payloads.object;
import static dev.hookline.importer.api.ApiFields.copy;
import static dev.hookline.importer.api.ApiFields.id;
import static dev.hookline.importer.api.ApiFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What GitHub keeps of a repository: the newest version of each object, and some histories. */
final class RepositoryState {
  ObjectNode repository;

  /** By kind, such as {@code jobs/1234}, then by id. */
  private final Map<String, Map<String, ObjectNode>> objects = new HashMap<>();

  /** In the order of creation. */
  Stream<ObjectNode> all(String kind) {
    return objects.getOrDefault(kind, Map.of()).values().stream();
  }

  Stream<ObjectNode> newestFirst(String kind) {
    List<ObjectNode> all = new ArrayList<>(all(kind).toList());
    Collections.reverse(all);
    return all.stream();
  }

  ObjectNode one(String kind, String key) {
    return objects
        .computeIfAbsent(kind, any -> new LinkedHashMap<>())
        .computeIfAbsent(key, any -> object());
  }

  private ObjectNode put(String kind, JsonNode object) {
    return one(kind, text(object, "/id")).setAll((ObjectNode) object);
  }

  void apply(String type, Instant at, JsonNode payload) {
    repository =
        copy(payload.get("repository"))
            .put("node_id", "R_" + id(payload, "/repository/id"))
            .put("created_at", "2020-01-01T00:00:00Z")
            .without("pushed_at");
    String number =
        payload.at(payload.has("issue") ? "/issue/number" : "/pull_request/number").asText();
    if (!number.isEmpty()) {
      conversation(number, at, payload);
    }
    JsonNode named = payload.get(type);
    switch (type) {
      case "issues", "pull_request" ->
          put(
              "events/" + number,
              object(
                      "id",
                      all("events/" + number).count() + 1,
                      "event",
                      payload.get("action"),
                      "actor",
                      payload.get("sender"),
                      "created_at",
                      at)
                  .setAll(
                      payload.has("label")
                          ? object("label", copy(payload.get("label")).without("id"))
                          : object()));
      case "pull_request_review" ->
          put("reviews/" + number, payload.get("review")).put("updated_at", at.toString());
      case "pull_request_review_comment" ->
          put("review comments", payload.get("comment"))
              .put("pull_request_url", "/pulls/" + number);
      case "issue_comment" ->
          put("comments", payload.get("comment")).put("issue_url", "/issues/" + number);
      case "deployment", "release" -> put(type, named);
      case "deployment_status" ->
          put("statuses/" + id(put("deployment", payload.get("deployment")), "/id"), named);
      case "workflow_run" ->
          one("attempts/" + id(named, "/id"), text(named, "/run_attempt"))
              .setAll(put("runs", named));
      case "workflow_job" -> put("jobs/" + id(named, "/run_id"), named);
      case "push" -> push(at, payload);
      default -> {}
    }
  }

  private void conversation(String number, Instant at, JsonNode payload) {
    ObjectNode issue = one("issues", number);
    if (payload.has("issue")) {
      issue.setAll(copy(payload.get("issue")));
    } else {
      one("pulls", number).setAll(copy(payload.get("pull_request")));
      issue.setAll(
          copy(payload.get("pull_request"))
              .retain("number", "user", "state", "created_at", "updated_at"));
      issue.putObject("pull_request").put("url", "/pulls/" + number);
    }
    if (issue.has("pull_request")) {
      one("pulls", number).put("updated_at", at.toString());
    }
  }

  private void push(Instant at, JsonNode payload) {
    String branch = text(payload, "/ref").substring("refs/heads/".length());
    one("activity/" + branch, text(payload, "/after"))
        .setAll(
            object(
                "before",
                payload.get("before"),
                "after",
                payload.get("after"),
                "timestamp",
                at,
                "activity_type",
                "push",
                "actor",
                payload.get("sender")));
    JsonNode parent = payload.get("before");
    for (JsonNode commit : payload.get("commits")) {
      put("commits/" + branch, commit).put("updated_at", at.toString()).set("parent", parent);
      parent = commit.get("id");
    }
  }
}
