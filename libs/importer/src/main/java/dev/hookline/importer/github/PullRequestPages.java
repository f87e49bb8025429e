package dev.hookline.importer.github;

import static dev.hookline.importer.Payloads.object;
import static dev.hookline.importer.api.ApiFields.text;
import static dev.hookline.importer.api.ApiFields.time;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.importer.api.ApiException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the pull requests of a repository by GraphQL, each with all its reviews and transitions.
 */
final class PullRequestPages {
  private static final String QUERY = query();
  private static final int PAGE_SIZE = 25;
  private static final int MAX_PASSES = 10;

  private final RepositoryEvents repository;
  private int pageSize = PAGE_SIZE;

  PullRequestPages(RepositoryEvents repository) {
    this.repository = repository;
  }

  /**
   * Reads the most recently updated first. A pull request that changes meanwhile moves to the top,
   * where the next pass finds it. So a pull request may be read twice.
   */
  void forEach(Consumer<JsonNode> action) {
    Instant since = repository.since();
    for (int pass = 0; pass < MAX_PASSES; pass++) {
      JsonNode first = page(null);
      Set<String> cursors = new HashSet<>();
      JsonNode page = first;
      while (accept(page, since, action) && hasNext(page)) {
        page = page(next(page, cursors));
      }
      if (cursors.isEmpty() || time(first, "/nodes/0/updatedAt").equals(since)) {
        return;
      }
      since = time(first, "/nodes/0/updatedAt");
    }
    throw ApiException.retryable("the pull requests change faster than they can be read");
  }

  /** Returns false at the first one that is too old. */
  private boolean accept(JsonNode page, Instant since, Consumer<JsonNode> action) {
    for (JsonNode pullRequest : page.path("nodes")) {
      if (time(pullRequest, "/updatedAt").isBefore(since)) {
        return false;
      }
      readRest(pullRequest, "reviews");
      readRest(pullRequest, "timelineItems");
      action.accept(pullRequest);
    }
    return true;
  }

  /** Halves the page size after each failure, and increases it by one for each new page. */
  private JsonNode page(@Nullable String cursor) {
    return repository
        .api()
        .query(
            failures -> {
              pageSize =
                  failures == 0 ? Math.min(PAGE_SIZE, pageSize + 1) : Math.max(1, pageSize / 2);
              return request("Page", object("size", pageSize, "cursor", cursor));
            },
            "/data/node/pullRequests");
  }

  private void readRest(JsonNode pullRequest, String list) {
    Set<String> cursors = new HashSet<>();
    JsonNode page = pullRequest.path(list);
    while (hasNext(page)) {
      String request =
          request("One", object("number", pullRequest.path("number"), list, next(page, cursors)));
      page = repository.api().query(failures -> request, "/data/node/pullRequest/" + list);
      page.path("nodes").forEach(pullRequest.path(list).withArrayProperty("nodes")::add);
    }
  }

  private String request(String operation, ObjectNode variables) {
    variables.put("repository", text(repository.repository(), "/node_id"));
    return object("query", QUERY, "operationName", operation, "variables", variables).toString();
  }

  private static boolean hasNext(JsonNode page) {
    return text(page, "/pageInfo/hasNextPage").equals("true");
  }

  private static String next(JsonNode page, Set<String> cursors) {
    String cursor = text(page, "/pageInfo/endCursor");
    if (!cursors.add(cursor)) {
      throw ApiException.retryable("the pages do not end");
    }
    return cursor;
  }

  private static String query() {
    try (InputStream in = PullRequestPages.class.getResourceAsStream("/pull-requests.graphql")) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
