package dev.hookline.facts.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.TestObjects.Delivery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Converts a history to GitLab's webhooks, which carry less information than GitHub's. A push has
 * no force flag and lists at most 20 commits, and a rebase on merge names no merge commit.
 */
final class GitLab {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_COMMITS = 20;
  private static final Map<String, String> ACTIONS = Map.of("opened", "open", "closed", "merge");

  private GitLab() {}

  static List<Delivery> deliveriesOf(RandomHistory history) throws IOException {
    // Forks are left out, because their rebased commits can only be guessed. A story tests that
    // documented limit.
    Set<Long> rebased =
        history.oracle().mergedTopics().stream()
            .filter(topic -> topic.isRebasedOnMerge && !topic.isFork)
            .map(topic -> topic.number)
            .collect(Collectors.toSet());
    List<Delivery> deliveries = new ArrayList<>();
    for (Delivery delivery : history.deliveries()) {
      JsonNode github = JSON.readTree(delivery.body());
      ObjectNode body = JSON.createObjectNode();
      body.putObject("user").put("id", 7).put("username", "mira");
      body.putObject("project")
          .put("id", RandomHistory.REPO_ID)
          .put("path_with_namespace", "acme/shop")
          .put("default_branch", RandomHistory.MAIN);
      String eventType =
          switch (delivery.eventType()) {
            case "push" -> addPush(github, body);
            case "pull_request" -> addMergeRequest(github, rebased, body);
            default -> addDeployment(github, body);
          };
      deliveries.add(new Delivery("gitlab", eventType, body.toString(), delivery.receivedAt()));
    }
    return deliveries;
  }

  private static String addPush(JsonNode github, ObjectNode body) {
    List.of("ref", "before", "after").forEach(field -> body.set(field, github.get(field)));
    body.set("checkout_sha", github.get("head_commit").get("id"));
    JsonNode all = github.get("commits");
    ArrayNode listed = body.put("total_commits_count", all.size()).putArray("commits");
    for (int i = Math.max(0, all.size() - MAX_COMMITS); i < all.size(); i++) {
      ObjectNode commit = all.get(i).deepCopy();
      commit.putObject("author").set("name", all.get(i).at("/author/username"));
      commit.remove("distinct");
      listed.add(commit);
    }
    return github.get("ref").asText().startsWith("refs/tags/") ? "tag_push" : "push";
  }

  private static String addMergeRequest(JsonNode github, Set<Long> rebased, ObjectNode body) {
    JsonNode source = github.get("pull_request");
    long number = source.get("number").asLong();
    ObjectNode request =
        body.putObject("object_attributes")
            .put("iid", number)
            .put("author_id", 7)
            .put("action", ACTIONS.getOrDefault(github.get("action").asText(), "update"))
            .put("state", source.get("merged").asBoolean() ? "merged" : "opened")
            .put("source_project_id", source.at("/head/repo/id").asLong())
            .put("source_branch", source.at("/head/ref").asText())
            .put("target_branch", source.at("/base/ref").asText());
    List.of("id", "title", "created_at", "updated_at")
        .forEach(field -> request.set(field, source.get(field)));
    request.putObject("last_commit").set("id", source.at("/head/sha"));
    if (!rebased.contains(number)) {
      request.set("merge_commit_sha", source.get("merge_commit_sha"));
    }
    return "merge_request";
  }

  private static String addDeployment(JsonNode github, ObjectNode body) {
    JsonNode deployment = github.get("deployment");
    body.put("deployment_id", deployment.get("id").asLong())
        .put("status", "success")
        .put("status_changed_at", github.at("/deployment_status/created_at").asText())
        .put("environment", "production")
        .put("ref", deployment.get("ref").asText())
        .put("commit_url", "https://git.example/commit/" + deployment.get("sha").asText());
    return "deployment";
  }
}
