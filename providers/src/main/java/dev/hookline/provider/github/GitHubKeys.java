package dev.hookline.provider.github;

import dev.hookline.provider.EventKey;
import dev.hookline.provider.PushReader;
import dev.hookline.provider.json.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Computes the {@linkplain EventKey keys} by which an import recognises GitHub events that are
 * already stored. They use numeric ids, because names and numbers can change.
 */
public final class GitHubKeys {
  /** For each event type, the paths of the ids that identify the event's object. */
  private static final Map<String, List<String>> IDS =
      Map.ofEntries(
          Map.entry("pull_request", List.of("pull_request.id")),
          Map.entry("pull_request_review", List.of("review.id")),
          Map.entry("pull_request_review_comment", List.of("comment.id")),
          Map.entry("issues", List.of("issue.id")),
          Map.entry("issue_comment", List.of("comment.id")),
          Map.entry("push", List.of("repository.id")),
          Map.entry("deployment", List.of("deployment.id")),
          Map.entry("deployment_status", List.of("deployment.id")),
          Map.entry("release", List.of("release.id")),
          Map.entry("workflow_run", List.of("workflow_run.id")),
          Map.entry("workflow_job", List.of("workflow_job.id")),
          Map.entry("membership", List.of("team.id", "member.id")));

  private static final String LABEL = "label.name";
  private static final String STATE = "deployment_status.state";
  private static final String STATE_TIME = "deployment_status.created_at";

  private GitHubKeys() {}

  /** Returns whether events of this type can have import keys. */
  public static boolean covers(String eventType) {
    return IDS.containsKey(eventType);
  }

  /**
   * Returns the payload paths that {@link #read} needs for an event type, except those that {@link
   * PushReader} and {@link GitHubEntities} already select.
   */
  static List<String> paths(String eventType) {
    List<String> paths = new ArrayList<>(IDS.getOrDefault(eventType, List.of()));
    paths.addAll(
        switch (eventType) {
          case "pull_request" ->
              List.of(LABEL, "pull_request.updated_at", "pull_request.closed_at");
          case "issues" -> List.of(LABEL, "issue.updated_at", "issue.closed_at");
          case "deployment_status" -> List.of(STATE, STATE_TIME);
          default -> List.<String>of();
        });
    return paths;
  }

  static List<EventKey> read(String eventType, Fields fields) {
    if (!covers(eventType)) {
      return List.of();
    }
    StringBuilder ids = new StringBuilder();
    for (String path : IDS.get(eventType)) {
      long id = fields.number(path).orElse(0);
      if (id == 0) {
        return List.of();
      }
      ids.append(':').append(id);
    }
    if (eventType.equals("push")) {
      return PushReader.importKeys("push:" + ids, fields);
    }
    String action = fields.string("action");
    if (action.isEmpty()) {
      return List.of();
    }
    String name = eventType + ":" + action + ids;
    return switch (eventType) {
      case "pull_request" -> changeKey(name, action, fields, "pull_request");
      case "issues" -> changeKey(name, action, fields, "issue");
      case "deployment_status" ->
          keyWithTime(name + ":" + fields.string(STATE), fields, STATE_TIME);
      case "workflow_run" ->
          keyWithoutTime(
              name + ":" + Math.max(1, fields.number(GitHubEntities.RUN_ATTEMPT).orElse(1)));
      // Every membership webhook gets the key of an imported member, so that an import does not add
      // a member about whom a webhook has arrived.
      case "membership" -> keyWithoutTime("membership:added" + ids);
      default -> keyWithoutTime(name);
    };
  }

  private static List<EventKey> changeKey(
      String name, String action, Fields fields, String object) {
    if (action.equals("opened")) {
      return keyWithoutTime(name);
    }
    return keyWithTime(
        action.endsWith("labeled") ? name + ":" + EventKey.digest(fields.text(LABEL)) : name,
        fields,
        object + (action.equals("closed") ? ".closed_at" : ".updated_at"));
  }

  private static List<EventKey> keyWithTime(String name, Fields fields, String path) {
    return fields.time(path).map(at -> new EventKey(name, at.getEpochSecond())).stream().toList();
  }

  private static List<EventKey> keyWithoutTime(String name) {
    return List.of(new EventKey(name, 0));
  }
}
