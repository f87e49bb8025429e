package dev.hookline.importer.github;

import static dev.hookline.importer.Payloads.object;
import static dev.hookline.importer.api.ApiFields.id;
import static dev.hookline.importer.api.ApiFields.text;
import static dev.hookline.importer.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.importer.EventKey;
import dev.hookline.importer.EventKeys;
import dev.hookline.provider.github.GitHubProvider;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The keys of GitHub's events. They use numeric ids, because names and numbers change. */
public final class GitHubKeys implements EventKeys {
  @Override
  public String source() {
    return GitHubProvider.NAME;
  }

  @Override
  public Set<String> eventTypes() {
    return Set.of(
        "pull_request",
        "pull_request_review",
        "pull_request_review_comment",
        "issues",
        "issue_comment",
        "push",
        "deployment",
        "deployment_status",
        "release",
        "workflow_run",
        "workflow_job",
        "membership");
  }

  @Override
  public String fields() {
    return """
        Tuple(action String, ref String, after String, commits Array(Tuple(id String)), repository Tuple(id Int64),
          pull_request Tuple(id Int64, updated_at String, closed_at String),
          issue Tuple(id Int64, updated_at String, closed_at String), label Tuple(name String),
          review Tuple(id Int64), comment Tuple(id Int64), release Tuple(id Int64), deployment Tuple(id Int64),
          deployment_status Tuple(state String, created_at String),
          workflow_run Tuple(id Int64, run_attempt Int64), workflow_job Tuple(id Int64),
          team Tuple(id Int64), member Tuple(id Int64))""";
  }

  @Override
  public List<EventKey> of(String eventType, JsonNode payload) {
    if (eventType.equals("push")) {
      String branch = "push::" + id(payload, "/repository/id") + ":" + text(payload, "/ref") + ":";
      return Stream.concat(
              Stream.of(text(payload, "/after")),
              payload.path("commits").valueStream().map(commit -> commit.path("id").asText()))
          .distinct()
          .map(sha -> once(branch + sha))
          .toList();
    }
    String action = text(payload, "/action");
    String start = eventType + ":" + action + ":";
    return List.of(
        switch (eventType) {
          case "pull_request" -> change(start, action, payload, "/pull_request");
          case "issues" -> change(start, action, payload, "/issue");
          case "pull_request_review" -> once(start + id(payload, "/review/id"));
          case "pull_request_review_comment", "issue_comment" ->
              once(start + id(payload, "/comment/id"));
          case "deployment_status" ->
              new EventKey(
                  start
                      + id(payload, "/deployment/id")
                      + ":"
                      + text(payload, "/deployment_status/state"),
                  time(payload, "/deployment_status/created_at").getEpochSecond());
          case "workflow_run" ->
              once(
                  start
                      + id(payload, "/workflow_run/id")
                      + ":"
                      + Math.max(1, payload.at("/workflow_run/run_attempt").asInt()));
          // Any webhook about a member takes precedence over the list of members.
          case "membership" ->
              once("membership:added:" + id(payload, "/team/id") + ":" + id(payload, "/member/id"));
          default -> once(start + id(payload, "/" + eventType + "/id"));
        });
  }

  private static EventKey change(String start, String action, JsonNode payload, String object) {
    String name =
        start
            + id(payload, object + "/id")
            + (action.endsWith("labeled") ? ":" + payload.at("/label/name").asText() : "");
    return action.equals("opened")
        ? once(name)
        : new EventKey(
            name,
            time(payload, object + (action.equals("closed") ? "/closed_at" : "/updated_at"))
                .getEpochSecond());
  }

  private static EventKey once(String name) {
    return new EventKey(name, 0);
  }
}
