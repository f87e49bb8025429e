package dev.hookline.importer.gitlab;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.id;
import static dev.hookline.reconciler.api.ApiFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.importer.MissingEventSender;
import dev.hookline.importer.host.GraphQl;
import dev.hookline.importer.host.RepositoryStep;
import dev.hookline.reconciler.api.ApiException;
import dev.hookline.reconciler.api.GitLabApi;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The context of one import step for a GitLab project. It sends the project's API requests, and
 * adds the project's fields to each emitted event.
 *
 * @param project the project as the API describes it now
 */
record ProjectStep(GitLabApi api, JsonNode project, Instant start, MissingEventSender events)
    implements RepositoryStep {
  private static final String PAGE = "/data/project/page";

  @Override
  public String name() {
    return text(project, "/path_with_namespace");
  }

  @Override
  public String defaultBranch() {
    return text(project, "/default_branch");
  }

  /**
   * Returns whether a project feature, such as issues, is enabled. GitLab answers requests for a
   * disabled feature with 403.
   */
  boolean has(String feature) {
    return !project.path(feature + "_access_level").asText().equals("disabled");
  }

  boolean hasCommits() {
    return has("repository") && !project.path("empty_repo").asBoolean();
  }

  boolean hasCi() {
    return hasCommits() && has("builds");
  }

  boolean hasRule(Predicate<Catalog.Rule> filter) {
    return catalog().rulesFor(name()).stream().anyMatch(filter);
  }

  /** Returns the URL of a page of the project, such as {@code pipelines/7}. */
  String url(String page) {
    return text(project, "/web_url") + "/-/" + page;
  }

  /**
   * Runs {@code work}, which imports one kind of object, such as all tags. If an API request fails,
   * {@code name} is reported as skipped and the step continues. The next import then reads the same
   * period again.
   */
  void attemptList(String name, Runnable work) {
    try {
      work.run();
    } catch (ApiException e) {
      step().skip(name, e.getMessage());
      step().readAgain();
    }
  }

  Stream<JsonNode> list(String suffix) {
    return api.list("/projects/" + id(project, "/id") + suffix);
  }

  /**
   * Runs a GraphQL query from resources/gitlab, and returns the page of results. Each field that
   * failed is reported as skipped.
   *
   * @param variables computes the variables from the number of failed attempts
   */
  JsonNode query(String operation, IntFunction<ObjectNode> variables) {
    String query = GraphQl.load("/gitlab/" + operation + ".graphql");
    JsonNode response =
        api.query(
            failures ->
                GraphQl.request(query, operation, variables.apply(failures).put("project", name())),
            PAGE);
    for (JsonNode error : response.path("errors")) {
      step().skip("the field " + error.path("path"), GraphQl.message(error));
      step().readAgain();
    }
    return response.at(PAGE);
  }

  /** Streams the nodes of all pages of a query. */
  Stream<JsonNode> nodes(String operation, ObjectNode variables) {
    return GraphQl.nodes(
        query(operation, failures -> variables),
        cursor -> query(operation, failures -> variables.put("cursor", cursor)));
  }

  /** Returns the number in an object's id, such as 7 for {@code gid://gitlab/User/7}. */
  static long numericId(JsonNode node) {
    String globalId = text(node, "/id");
    return id(object("id", globalId.substring(globalId.lastIndexOf('/') + 1)), "/id");
  }

  /**
   * Adds the fields that every webhook has, and emits the event. If {@code user} has no {@code id},
   * the payload has no user.
   */
  void emit(String eventType, Instant at, JsonNode user, ObjectNode fields) {
    ObjectNode payload = object("object_kind", eventType);
    ObjectNode projectFields = payload.putObject("project");
    for (String field : List.of("id", "path_with_namespace", "web_url", "default_branch")) {
      projectFields.set(field, project.get(field));
    }
    if (user.hasNonNull("id")) {
      payload.set("user", object("id", numericId(user), "username", user.path("username")));
    }
    events.emit(eventType, at, payload.setAll(fields));
  }
}
