package dev.hookline.importer.fake;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.copy;
import static dev.hookline.reconciler.api.ApiFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.config.Settings;
import dev.hookline.importer.jira.JiraApi;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.fake.FakeApiServer;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Fakes Jira's REST endpoints. As Cloud, it rejects those of Data Center, and vice versa. */
public final class JiraRest {
  private static final Pattern JQL =
      Pattern.compile("project = \"(\\w+)\" AND updated >= \"([\\d-]+)\" ORDER BY created ASC.*");

  public volatile boolean cloud = true;

  private final FakeHistoryServer server;
  private final Map<String, JsonNode> issues = new LinkedHashMap<>();
  private final Map<String, List<JsonNode>> lists = new HashMap<>();
  private final Set<JsonNode> statuses = new HashSet<>();
  private final Set<JsonNode> projects = new LinkedHashSet<>();

  JiraRest(FakeHistoryServer server) {
    this.server = server;
  }

  /** Returns a client whose sleeps take no time. */
  public JiraApi client() {
    return new JiraApi(
        Settings.of(
            ApiConfig.Jira.class,
            Map.of(
                "url",
                server.url().toString(),
                "token",
                FakeApiServer.TOKEN,
                "user",
                cloud ? "ada" : "")),
        server,
        line -> {});
  }

  void apply(JsonNode payload) {
    String issue = text(payload, "/issue/id");
    if (payload.has("comment")) {
      list("comments", issue).add(payload.get("comment"));
      return;
    }
    if (issues.put(issue, payload.get("issue")) != null) {
      list("changes", issue)
          .add(
              copy(payload.get("changelog"))
                  .setAll(
                      object(
                          "author",
                          payload.get("user"),
                          "created",
                          payload.at("/issue/fields/updated"))));
    }
    statuses.add(payload.at("/issue/fields/status"));
    projects.add(payload.at("/issue/fields/project"));
  }

  private List<JsonNode> list(String kind, String issue) {
    return lists.computeIfAbsent(kind + issue, any -> new ArrayList<>());
  }

  private static JsonNode field(String id, String name, String type) {
    return object(
        "id", id, "name", "Feld", "untranslatedName", name, "schema", object("type", type));
  }

  void register(FakeApiServer.Routes routes) {
    BiConsumer<String, Function<Context, JsonNode>> get =
        (path, response) -> routes.add("GET /rest/api/2" + path, response);
    get.accept("/myself", request -> object());
    get.accept("/serverInfo", request -> object("deploymentType", cloud ? "Cloud" : "DataCenter"));
    get.accept(
        "/field",
        request ->
            FakeApiServer.JSON.valueToTree(
                List.of(
                    field("customfield_10016", "Story point estimate", "number"),
                    field("customfield_10017", "Story Points", "string"),
                    field("customfield_10018", "Budget", "number"),
                    field("customfield_10020", "Sprint", "array"))));
    get.accept("/status", request -> FakeApiServer.JSON.valueToTree(statuses));
    get.accept("/project", request -> only(!cloud, FakeApiServer.JSON.valueToTree(projects)));
    get.accept("/project/search", request -> only(cloud, page(request, "values", projects)));
    get.accept(
        "/issue/{id}/changelog",
        request -> only(cloud, page(request, "values", list("changes", request.pathParam("id")))));
    get.accept(
        "/issue/{id}/comment",
        request -> page(request, "comments", list("comments", request.pathParam("id"))));
    get.accept("/search", request -> only(!cloud, search(request, "startAt")));
    get.accept(
        "/search/jql",
        request -> {
          ObjectNode page = search(request, "nextPageToken");
          int end = page.remove("startAt").asInt() + page.get("issues").size();
          return only(
              cloud,
              end < page.remove("total").asInt() ? page.put("nextPageToken", "" + end) : page);
        });
  }

  private ObjectNode search(Context request, String position) {
    var jql = JQL.matcher(request.queryParam("jql")).results().findFirst().orElseThrow();
    ObjectNode page =
        slice(
                "issues",
                FakeApiServer.number(request, position, 0),
                server.pageSize,
                issues.values().stream()
                    .filter(
                        issue ->
                            text(issue, "/fields/project/key").equals(jql.group(1))
                                && text(issue, "/fields/updated").compareTo(jql.group(2)) >= 0)
                    .toList())
            .deepCopy();
    for (JsonNode issue : page.get("issues")) {
      List<JsonNode> changes = new ArrayList<>(list("changes", text(issue, "/id")));
      Collections.reverse(changes);
      issue
          .withObjectProperty("changelog")
          .setAll(slice("histories", 0, cloud ? server.pageSize : changes.size(), changes));
      issue
          .withObjectProperty("fields")
          .set(
              "comment",
              slice("comments", 0, server.pageSize, list("comments", text(issue, "/id"))));
      issue.withObjectProperty("fields").retain(request.queryParam("fields").split(",", -1));
    }
    return page;
  }

  private JsonNode page(Context request, String field, Collection<JsonNode> items) {
    return slice(field, FakeApiServer.number(request, "startAt", 0), server.pageSize, items);
  }

  private static ObjectNode slice(String field, int start, int size, Collection<JsonNode> items) {
    return object(
        "startAt",
        start,
        "total",
        items.size(),
        field,
        items.stream().skip(start).limit(size).toList());
  }

  private static JsonNode only(boolean exists, JsonNode response) {
    if (!exists) {
      throw new HttpResponseException(410, "Gone");
    }
    return response;
  }
}
