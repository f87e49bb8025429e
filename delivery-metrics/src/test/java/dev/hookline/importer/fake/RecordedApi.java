package dev.hookline.importer.fake;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.copy;
import static dev.hookline.reconciler.api.ApiFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.reconciler.fake.FakeApiServer;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves API responses from lists that a test provides, instead of the fake server's state. Install
 * it as {@link FakeHistoryServer#fault}. The files in resources/imports show the format of the
 * lists.
 */
public final class RecordedApi implements Predicate<Context> {
  /** The number of REST requests. GitHub limits them separately from GraphQL's points. */
  public final AtomicInteger restRequests = new AtomicInteger();

  public final AtomicInteger graphQlPoints = new AtomicInteger();

  private final FakeHistoryServer server;
  private final JsonNode world;
  private final Function<String, JsonNode> repositories;

  /** Creates an API whose repositories have all their lists in {@code world}. */
  public RecordedApi(FakeHistoryServer server, JsonNode world) {
    this(server, world, name -> world.path("repos").path(name));
  }

  /**
   * Creates an API for which {@code world} has only the repositories' ids, and the function returns
   * their lists.
   */
  public RecordedApi(
      FakeHistoryServer server, JsonNode world, Function<String, JsonNode> repositories) {
    this.server = server;
    this.world = world;
    this.repositories = repositories;
  }

  @Override
  public boolean test(Context request) {
    try {
      request.result(respond(request).toString());
    } catch (HttpResponseException e) {
      request.status(e.getStatus()).result(object("message", e.getMessage()).toString());
    }
    return true;
  }

  private JsonNode respond(Context request) {
    String path = request.path();
    if (path.equals("/graphql")) {
      return graphQl(FakeApiServer.json(request.bodyAsBytes()));
    }
    restRequests.incrementAndGet();
    if (path.equals("/rest/api/2/field")) {
      return FakeApiServer.JSON.createArrayNode();
    } else if (path.startsWith("/rest/")) {
      return path.endsWith("/status")
          ? world.get("statuses")
          : object("deploymentType", "Cloud", "issues", world.get("issues"));
    } else if (path.startsWith("/repos/")) {
      String name = request.pathParam("owner") + "/" + request.pathParam("repo");
      return repository(request, name, path.substring("/repos/".length() + name.length()));
    } else if (path.startsWith("/orgs/") == world.path("personal").asBoolean()) {
      throw new HttpResponseException(404, "Not Found");
    } else if (path.endsWith("/repos") && !path.startsWith("/users/")) {
      return server.page(
          request, world.get("repos").propertyStream().map(repo -> about(repo.getKey())));
    }
    return path.matches("/orgs/[^/]+") ? object() : FakeApiServer.JSON.createArrayNode();
  }

  private JsonNode about(String name) {
    JsonNode listed = world.get("repos").get(name);
    return object(
        "id",
        listed.get("id"),
        "node_id",
        name,
        "full_name",
        name,
        "private",
        listed.path("private").asBoolean(),
        "default_branch",
        "main",
        "pushed_at",
        listed.path("pushed_at"));
  }

  private JsonNode repository(Context request, String name, String path) {
    JsonNode lists = repositories.apply(name);
    String sha = String.valueOf(request.queryParam("sha"));
    String ref = String.valueOf(request.queryParam("ref"));
    refuse(
        lists,
        path + (request.queryParam("page") == null ? "" : "?page=" + request.queryParam("page")));
    refuse(lists, path + "?sha=" + sha);
    String[] parts = path.split("/", -1);
    Function<JsonNode, JsonNode> page =
        list -> server.page(request, list.valueStream().filter(GitHubRest.since(request)));
    return switch (path.replaceAll("\\d+", "N")) {
      case "" -> about(name);
      case "/activity" ->
          page.apply(
              ref.equals("main") ? lists.path("activity") : lists.path("branches").path(ref));
      case "/commits" ->
          page.apply(
              lists.path("commits_of").has(sha)
                  ? lists.get("commits_of").get(sha)
                  : lists.path("commits"));
      case "/issues/comments" -> page.apply(lists.path("comments"));
      case "/pulls/comments" -> page.apply(lists.path("review_comments"));
      case "/issues/N/comments" ->
          server.page(
              request,
              lists
                  .path("comments")
                  .valueStream()
                  .filter(GitHubRest.isListedAt(request, "issue_url")));
      case "/pulls/N/comments" ->
          server.page(
              request,
              lists
                  .path("review_comments")
                  .valueStream()
                  .filter(GitHubRest.isListedAt(request, "pull_request_url")));
      case "/issues/N/events" -> page.apply(lists.path("events").path(parts[2]));
      case "/deployments/N/statuses" -> page.apply(lists.path("statuses").path(parts[2]));
      case "/actions/workflows" -> object("workflows", page.apply(lists.path("workflows")));
      case "/actions/runs" -> runs(request, lists.path("runs").valueStream());
      case "/actions/workflows/N/runs" ->
          runs(
              request,
              lists
                  .path("runs")
                  .valueStream()
                  .filter(run -> text(run, "/workflow_id").equals(parts[3])));
      case "/actions/runs/N/jobs" -> object("jobs", page.apply(lists.path("jobs").path(parts[3])));
      case "/actions/runs/N/attempts/N" -> lists.path("attempts").path(parts[3] + "/" + parts[5]);
      default -> page.apply(lists.path(parts[1]));
    };
  }

  private static void refuse(JsonNode lists, String request) {
    JsonNode refusal = lists.path("refuse").path(request);
    if (refusal.isArray()) {
      throw new HttpResponseException(refusal.get(0).asInt(), refusal.get(1).asText());
    }
  }

  private JsonNode runs(Context request, Stream<JsonNode> runs) {
    String[] range = request.queryParam("created").split("\\.\\.", -1);
    return object(
        "workflow_runs",
        server.page(
            request,
            runs.filter(
                    run ->
                        text(run, "/created_at").compareTo(range[0]) >= 0
                            && text(run, "/created_at").compareTo(range[1]) <= 0)
                .limit(1_000)));
  }

  private JsonNode graphQl(JsonNode request) {
    JsonNode variables = request.get("variables");
    if (variables.has("ids")) {
      charge(variables.get("ids").size());
      return object(
          "data", object("nodes", variables.get("ids").valueStream().map(this::statuses).toList()));
    }
    JsonNode lists = repositories.apply(text(variables, "/repository"));
    refuse(lists, "/graphql");
    if (text(request, "/operationName").equals("Tags")) {
      charge(1);
      return object(
          "data",
          object(
              "node", object("refs", connection(lists.path("tags").valueStream().toList(), null))));
    }
    // Each list of the fragment is requested once for each pull request.
    String query = text(request, "/query");
    int size = variables.get("size").asInt();
    charge(1 + size * (query.substring(query.indexOf("fragment")).split("first:", -1).length - 1));
    int from = variables.path("cursor").asInt();
    List<JsonNode> nodes =
        lists
            .path("pulls")
            .valueStream()
            .sorted(
                Comparator.comparing((JsonNode pull) -> pull.path("updatedAt").asText()).reversed())
            .skip(from)
            .limit(size)
            .toList();
    List<JsonNode> errors = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      JsonNode error = lists.path("graphql_errors").path(nodes.get(i).path("number").asText());
      if (error.isObject()) {
        errors.add(
            copy(error)
                .setAll(
                    object(
                        "path", List.of("node", "pullRequests", "nodes", i, error.at("/path/0")))));
      }
    }
    String cursor = from + size < lists.path("pulls").size() ? Integer.toString(from + size) : null;
    return object(
        "data",
        object("node", object("pullRequests", connection(nodes, cursor))),
        "errors",
        errors);
  }

  /**
   * Returns a deployment's statuses. The node id is the repository's name, a colon and the
   * deployment's id.
   */
  private JsonNode statuses(JsonNode nodeId) {
    String[] ids = nodeId.asText().split(":", -1);
    return object(
        "statuses",
        connection(
            repositories
                .apply(ids[0])
                .path("statuses")
                .path(ids[1])
                .valueStream()
                .map(GitHubGraphQl::status)
                .toList(),
            null));
  }

  /**
   * Adds the cost of a query by GitHub's rule: a hundredth of the requested lists, rounded, and at
   * least 1.
   */
  private void charge(int lists) {
    graphQlPoints.addAndGet(Math.max(1, Math.round(lists / 100f)));
  }

  private static JsonNode connection(List<JsonNode> nodes, @Nullable String cursor) {
    return object(
        "nodes", nodes, "pageInfo", object("hasNextPage", cursor != null, "endCursor", cursor));
  }
}
