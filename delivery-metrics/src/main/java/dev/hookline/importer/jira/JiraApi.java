package dev.hookline.importer.jira;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Http;
import dev.hookline.clients.Sleeper;
import dev.hookline.reconciler.api.ApiClient;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.ApiException;
import dev.hookline.reconciler.api.ApiFields;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A client for the REST API of Jira Cloud and Data Center. It uses version 2, which returns plain
 * text as webhooks do. Requests fail with {@link ApiException}.
 */
public final class JiraApi {
  private static final String API = "/rest/api/2";

  /**
   * The number of items by which pages overlap, because a concurrent delete shifts later items to
   * the previous page.
   */
  private static final int OVERLAP = 2;

  private final ApiClient client;
  private final boolean cloud;

  /** Verifies the credentials, and detects whether the server is Cloud or Data Center. */
  public JiraApi(ApiConfig.Jira config, Sleeper sleeper, Consumer<String> log) {
    if (config.url().isEmpty() || config.token().isEmpty()) {
      throw HooklineException.error(
          "Jira needs an address and a token: set HOOKLINE_JIRA_URL, HOOKLINE_JIRA_TOKEN and,"
              + " for Cloud, HOOKLINE_JIRA_USER (delivery-metrics/docs/import.md)");
    }
    String token = config.token().get().reveal();
    String authorization =
        config.user().map(user -> Http.basicAuthorization(user, token)).orElse("Bearer " + token);
    client =
        new ApiClient(
            config.url().get(), now -> Map.of("Authorization", authorization), sleeper, log);
    // Only this request fails for a wrong token. Others treat it as anonymous, and return empty
    // lists.
    client.get(API + "/myself", JsonNode::isObject);
    JsonNode serverInfo = client.get(API + "/serverInfo", JsonNode::isObject).body();
    cloud = serverInfo.path("deploymentType").asText().equals("Cloud");
  }

  /** Returns the current time on Jira's clock. */
  public Instant now() {
    return client.now();
  }

  /** Returns the keys of all visible projects. */
  public List<String> projects() {
    return projects(any -> true);
  }

  /** Returns the keys of the visible projects that meet a condition. */
  public List<String> projects(Predicate<JsonNode> isWanted) {
    return (cloud ? list("/project/search", "values") : array("/project"))
        .filter(isWanted)
        .map(project -> ApiFields.text(project, "/key"))
        .distinct()
        .toList();
  }

  /**
   * The ids of the custom fields that plan the work, whose numbers differ between sites.
   *
   * @param points company-managed and team-managed projects have a field each
   * @param others those of the sprints and the flag
   */
  public record PlanningFields(List<String> points, List<String> others) {}

  /** Looks the fields up by their names in English, which the changelog also uses. */
  public PlanningFields planningFields() {
    List<JsonNode> all = array("/field").toList();
    return new PlanningFields(
        idsOf(all, "number", "story points|story point estimate"),
        idsOf(all, "array", "sprint|flagged"));
  }

  private static List<String> idsOf(List<JsonNode> fields, String type, String names) {
    return fields.stream()
        .filter(field -> field.at("/schema/type").asText().equals(type))
        .filter(
            field ->
                field
                    .path("untranslatedName")
                    .asText(field.path("name").asText())
                    .matches("(?i)" + names))
        .map(field -> field.path("id").asText())
        .filter(id -> id.matches("customfield_\\d+"))
        .sorted()
        .toList();
  }

  /** Reads a list that is not paginated. */
  public Stream<JsonNode> array(String path) {
    return client.get(API + path, JsonNode::isArray).body().valueStream();
  }

  /**
   * Streams the issues that match a JQL query. An issue may be returned twice, and its changelog
   * may have only the newest entries.
   */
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

  /** Reads a list that is paginated by offset. An item may be returned twice. */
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

  /**
   * Streams the items in {@code field} of all pages of a list. Given a response, {@code next}
   * returns the query parameter for the next page, or empty after the last page.
   */
  private Stream<JsonNode> pages(
      String path, String field, Function<JsonNode, Optional<String>> next) {
    String firstPage = API + path + (path.contains("?") ? "&" : "?") + "maxResults=50";
    return client.list(
        firstPage, "/" + field, page -> next.apply(page.body()).map(firstPage::concat));
  }
}
