package dev.hookline.importer.github;

import static dev.hookline.importer.Payloads.object;
import static dev.hookline.importer.api.ApiFields.text;
import static dev.hookline.importer.api.ApiFields.time;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The pushes to the default branch. Their order determines which deployment contains which merge.
 */
final class PushEvents {
  /** As in GitHub's webhooks. */
  private static final int MAX_COMMITS = 2_048;

  /** A commit may be pushed long after it was made. */
  private static final Duration COMMIT_AGE = Duration.ofDays(30);

  private record Commit(Instant authoredAt, List<String> parents) {}

  private PushEvents() {}

  static void offerAll(RepositoryEvents repository) {
    String branch = text(repository.repository(), "/default_branch");
    String encoded = URLEncoder.encode(branch, UTF_8);
    List<JsonNode> pushes =
        repository
            .list("/activity?direction=desc&ref=" + encoded)
            .takeWhile(push -> !time(push, "/timestamp").isBefore(repository.since()))
            .toList();
    if (pushes.isEmpty()) {
      return;
    }
    Instant oldest = time(pushes.get(pushes.size() - 1), "/timestamp").minus(COMMIT_AGE);
    Map<String, Commit> known = new HashMap<>();
    repository
        .list("/commits?sha=" + encoded + "&since=" + oldest)
        .forEach(
            commit ->
                known.put(
                    text(commit, "/sha"),
                    new Commit(
                        time(commit, "/commit/author/date"),
                        commit
                            .path("parents")
                            .valueStream()
                            .map(parent -> parent.path("sha").asText(""))
                            .toList())));
    // Oldest first: a commit belongs to the first push that brought it.
    for (int i = pushes.size() - 1; i >= 0; i--) {
      JsonNode push = pushes.get(i);
      known.remove(text(push, "/before"));
      List<JsonNode> commits = removeAncestors(text(push, "/after"), known);
      if (!commits.isEmpty()) {
        repository.offer(
            "push", time(push, "/timestamp"), push.path("actor"), push(branch, commits));
      }
    }
  }

  /** Takes a commit and its ancestors out of the known ones. Returns the newest, parents first. */
  private static List<JsonNode> removeAncestors(String head, Map<String, Commit> known) {
    List<JsonNode> commits = new ArrayList<>();
    Set<String> entered = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(head));
    while (!open.isEmpty()) {
      String sha = open.element();
      Commit commit = known.get(sha);
      if (commit == null) {
        open.pop();
      } else if (entered.add(sha)) {
        for (int i = commit.parents().size() - 1; i >= 0; i--) {
          open.push(commit.parents().get(i));
        }
      } else {
        known.remove(open.pop());
        commits.add(
            commit(sha, commit.authoredAt(), List.of())
                .setAll(object("parents", commit.parents())));
      }
    }
    return commits.subList(Math.max(0, commits.size() - MAX_COMMITS), commits.size());
  }

  static ObjectNode commit(String sha, Instant authoredAt, List<String> files) {
    return object("id", sha, "distinct", true, "timestamp", authoredAt, "modified", files);
  }

  static ObjectNode push(String branch, List<JsonNode> commits) {
    JsonNode head = commits.get(commits.size() - 1);
    return object(
        "ref",
        "refs/heads/" + branch,
        "after",
        head.get("id"),
        "commits",
        commits,
        "head_commit",
        head);
  }
}
