package dev.hookline.importer.host;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.reconciler.api.ApiException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the commits of a repository on demand, and caches them with their parents. */
public final class CommitCache {
  /**
   * Maximum total length of the commit messages in one event, which keeps the event far below the
   * gateway's maximum body size.
   */
  private static final int MAX_MESSAGES_LENGTH = 2_000_000;

  private final PushSource source;
  private final Map<String, ObjectNode> bySha = new HashMap<>();

  CommitCache(PushSource source) {
    this.source = source;
  }

  boolean contains(String sha) {
    return bySha.containsKey(sha);
  }

  /**
   * Reads a commit and its ancestors into the cache, stopping at commits that are already cached or
   * older than {@code since}. A commit that no longer exists is reported as skipped.
   */
  void read(String head, Instant since) {
    try {
      if (!contains(head)) {
        readPages(head, since);
      }
    } catch (ApiException e) {
      if (!isGone(e)) {
        throw e;
      }
      source.repository().step().skip("commit " + head, e.getMessage());
    }
  }

  private void readPages(String head, Instant since) {
    Set<String> pending = new HashSet<>(Set.of(head));
    source
        .repository()
        .forEach(
            "commit",
            source.log(head, since).takeWhile(any -> !pending.isEmpty()),
            commit -> {
              ObjectNode payload = source.toPayload(commit);
              String sha = text(payload, "/id");
              List<String> parents =
                  payload.path("parents").valueStream().map(JsonNode::asText).toList();
              pending.remove(sha);
              parents.stream().filter(parent -> !contains(parent)).forEach(pending::add);
              bySha.put(sha, payload);
            });
  }

  /**
   * Converts a commit from the API of GitHub or Gitea to the format of a push webhook, and adds its
   * parents.
   */
  public static ObjectNode toPayload(JsonNode commit) {
    return object(
        "id", text(commit, "/sha"),
        "parents", commit.path("parents").findValuesAsText("sha"),
        "timestamp", commit.at("/commit/author/date"),
        "message", commit.at("/commit/message"),
        "author",
            object(
                "username", commit.at("/author/login"), "name", commit.at("/commit/author/name")));
  }

  /**
   * Truncates the commit messages of one event, each to an equal share of {@link
   * #MAX_MESSAGES_LENGTH}.
   */
  public static void truncateMessages(List<ObjectNode> commits) {
    int maxLength = MAX_MESSAGES_LENGTH / Math.max(1, commits.size());
    for (ObjectNode commit : commits) {
      String message = commit.path("message").asText("");
      commit.put("message", message.substring(0, Math.min(maxLength, message.length())));
    }
  }

  /**
   * Returns whether an error means that a commit no longer exists. Git hosts delete a commit some
   * time after a force push has made it unreachable.
   */
  public static boolean isGone(ApiException error) {
    return error.status() == 404 || error.status() == 422;
  }

  /**
   * Returns the cached commits that are reachable from {@code head} and not yet in {@code visited},
   * parents first, and adds them to that set.
   */
  List<ObjectNode> visitNew(String head, Set<String> visited) {
    List<ObjectNode> commits = new ArrayList<>();
    Set<String> entered = new HashSet<>();
    Deque<String> pending = new ArrayDeque<>(List.of(head));
    while (!pending.isEmpty()) {
      String sha = pending.element();
      ObjectNode commit = bySha.get(sha);
      if (commit == null || visited.contains(sha)) {
        pending.pop();
      } else if (entered.add(sha)) {
        JsonNode parents = commit.get("parents");
        for (int i = parents.size() - 1; i >= 0; i--) {
          pending.push(parents.get(i).asText());
        }
      } else {
        visited.add(pending.pop());
        commits.add(commit);
      }
    }
    return commits;
  }
}
