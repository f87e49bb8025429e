package dev.hookline.importer.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The REST API of Jira Cloud and Data Center. It uses version 2, whose texts are plain as those of
 * webhooks. Requests fail with {@link ApiException}.
 */
public final class JiraApi {
  private static final String API = "/rest/api/2";

  /** Pages overlap, because a concurrent delete shifts later items to the previous page. */
  private static final int OVERLAP = 2;

  private final ApiClient client;
  private final boolean cloud;

  /** Verifies the credentials, and detects whether the server is Cloud or Data Center. */
  public JiraApi(ApiConfig.Jira config, Sleeper sleeper, Consumer<String> log) {
    if (config.url().isEmpty() || config.token().isEmpty()) {
      throw HooklineException.error(
          "Jira needs an address and a token: set HOOKLINE_JIRA_URL, HOOKLINE_JIRA_TOKEN and,"
              + " for Cloud, HOOKLINE_JIRA_USER (docs/connect/import.md)");
    }
    String token = config.token().get().reveal();
    String authorization =
        config
            .user()
            .map(
                user ->
                    "Basic "
                        + Base64.getEncoder().encodeToString((user + ":" + token).getBytes(UTF_8)))
            .orElse("Bearer " + token);
    client =
        new ApiClient(
            config.url().get(), now -> Map.of("Authorization", authorization), sleeper, log);
    // Other requests treat a wrong token as no token, and return empty lists.
    client.get(API + "/myself", JsonNode::isObject);
    cloud =
        client
            .get(API + "/serverInfo", JsonNode::isObject)
            .body()
            .path("deploymentType")
            .asText()
            .equals("Cloud");
  }

  /** Jira's time. */
  public Instant now() {
    return client.now();
  }

  /** The keys of all visible projects. */
  public List<String> projects() {
    return (cloud ? list("/project/search", "values") : array("/project"))
        .map(project -> ApiFields.text(project, "/key"))
        .distinct()
        .toList();
  }

  /** Reads a list without pages. */
  public Stream<JsonNode> array(String path) {
    return client.get(API + path, JsonNode::isArray).body().valueStream();
  }

  /** Finds issues, with the newest part of each changelog. An issue may be returned twice. */
  public Stream<JsonNode> search(String jql, String fields) {
    String query = "?expand=changelog&fields=" + fields + "&jql=" + URLEncoder.encode(jql, UTF_8);
    if (!cloud) {
      return list("/search" + query, "issues");
    }
    return pages(
        "/search/jql" + query,
        "issues",
        page ->
            Optional.ofNullable(page.path("nextPageToken").textValue())
                .map(token -> "&nextPageToken=" + URLEncoder.encode(token, UTF_8)));
  }

  /** Reads a list whose pages start at an offset. An item may be returned twice. */
  public Stream<JsonNode> list(String path, String field) {
    return pages(
        path,
        field,
        page -> {
          int size = page.path(field).size();
          int end = page.path("startAt").asInt() + size;
          return Optional.of("&startAt=" + (size > 2 * OVERLAP ? end - OVERLAP : end))
              .filter(next -> size > 0 && end < page.path("total").asInt());
        });
  }

  private Stream<JsonNode> pages(
      String path, String field, Function<JsonNode, Optional<String>> next) {
    Set<String> visited = new HashSet<>();
    Function<String, JsonNode> read =
        position -> {
          if (!visited.add(position) || visited.size() > ApiClient.MAX_PAGES) {
            throw ApiException.retryable("the pages of " + path + " do not end");
          }
          return client
              .get(
                  API + path + (path.contains("?") ? "&" : "?") + "maxResults=50" + position,
                  body -> body.path(field).isArray())
              .body();
        };
    return Stream.iterate(
            read.apply(""), Objects::nonNull, page -> next.apply(page).map(read).orElse(null))
        .flatMap(page -> page.path(field).valueStream());
  }
}
