package dev.hookline.importer.fake;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.copy;
import static dev.hookline.reconciler.api.ApiFields.isBefore;
import static dev.hookline.reconciler.api.ApiFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.reconciler.fake.FakeApiServer;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The state of a project in the fake GitLab, in the format of its API. */
final class GitLabProjectState {
  /** The commits with their parents, and the sizes, which GitLab's webhooks do not have. */
  final RepositoryState git = new RepositoryState();

  /** The objects, by the name of their list. */
  final RepositoryState lists = new RepositoryState();

  final ObjectNode project = object();

  void apply(GitLabWebhooks.Event event) {
    Instant at = event.webhook().at();
    JsonNode body = FakeApiServer.json(event.webhook().body());
    git.apply(event.original().eventType(), at, FakeApiServer.json(event.original().body()));
    project.put("last_activity_at", at.toString()).setAll(copy(body.get("project")));
    JsonNode attributes = body.path("object_attributes");
    switch (event.webhook().eventType()) {
      case "push" -> lists.one("events", event.webhook().deliveryId()).setAll(push(body, at));
      case "merge_request" -> mergeRequest(body, at);
      case "note" -> note(body, text(body, "/merge_request/iid"), "Why?", at).put("system", false);
      case "issue" ->
          conversation("issues", body, at)
              .put("issue_type", text(attributes, "/type").toLowerCase(Locale.ROOT));
      case "deployment" -> deployment(body, at);
      case "pipeline" ->
          lists.one("Pipelines", text(attributes, "/id")).setAll(pipeline(attributes));
      case "build" -> job(body);
      default -> lists.one("Releases", text(body, "/id")).setAll(release(body));
    }
  }

  private static ObjectNode push(JsonNode body, Instant at) {
    ObjectNode data =
        object(
            "ref_type",
            "branch",
            "ref",
            text(body, "/ref").substring("refs/heads/".length()),
            "commit_from",
            text(body, "/before").matches("0+") ? null : body.get("before"),
            "commit_to",
            text(body, "/after").matches("0+") ? null : body.get("after"));
    return object("created_at", at, "author", body.get("user"), "push_data", data);
  }

  private ObjectNode conversation(String list, JsonNode body, Instant at) {
    JsonNode attributes = body.get("object_attributes");
    ObjectNode listed = lists.one(list, text(attributes, "/iid"));
    listed.setAll(
        copy(attributes)
            .remove(List.of("action", "actioned_at", "url", "author_id", "last_commit", "type")));
    listed.setAll(
        object(
            "web_url",
            attributes.get("url"),
            "labels",
            attributes.get("labels").findValues("title")));
    return listed.setAll(
        switch (text(attributes, "/action")) {
          case "open" -> object("author", body.get("user"));
          case "close" -> object("closed_by", body.get("user"), "closed_at", at);
          case "merge" -> object("merge_user", body.get("user"), "merged_at", at);
          default -> object();
        });
  }

  private void mergeRequest(JsonNode body, Instant at) {
    String iid = text(body, "/object_attributes/iid");
    conversation("merge_requests", body, at)
        .set("sha", body.at("/object_attributes/last_commit/id"));
    if (body.has("changes")) {
      note(body, iid, "marked this merge request as **ready**", at);
    } else if (text(body, "/object_attributes/action").equals("approved")) {
      note(body, iid, "approved this merge request", at);
    }
  }

  private ObjectNode note(JsonNode body, String iid, String content, Instant at) {
    lists.one("merge_requests", iid).put("updated_at", at.toString());
    return lists
        .one("notes/" + iid, at.toString())
        .setAll(
            object(
                "id",
                "gid://gitlab/Note/" + text(body, "/object_attributes/id"),
                "system",
                true,
                "body",
                content,
                "createdAt",
                at,
                "author",
                copy(body.get("user")).put("id", "gid://gitlab/User/" + text(body, "/user/id"))));
  }

  private void deployment(JsonNode body, Instant at) {
    String environment = text(body, "/environment");
    lists
        .one("environments", environment)
        .put("name", environment)
        .set("tier", body.get("environment_tier"));
    ObjectNode listed = lists.one("deployments", text(body, "/deployment_id"));
    listed.setAll(copy(body).retain("status", "ref", "user"));
    listed.setAll(
        object(
            "id", body.get("deployment_id"),
            "sha", text(body, "/commit_url").replaceFirst(".*/", ""),
            "environment", object("name", environment),
            "updated_at", at.plusSeconds(9)));
    listed
        .withObjectProperty("deployable")
        .put(text(body, "/status").equals("running") ? "started_at" : "finished_at", at.toString());
  }

  private static ObjectNode pipeline(JsonNode attributes) {
    return copy(attributes)
        .retain("name", "source", "ref", "sha", "duration")
        .put("queuedDuration", attributes.get("queued_duration").asDouble())
        .setAll(
            object(
                "id", "gid://gitlab/Ci::Pipeline/" + text(attributes, "/id"),
                "status", text(attributes, "/status").toUpperCase(Locale.ROOT),
                "createdAt", attributes.get("created_at"),
                "updatedAt", attributes.get("finished_at"),
                "finishedAt", attributes.get("finished_at")));
  }

  private void job(JsonNode body) {
    ObjectNode job = lists.one("jobs", text(body, "/build_id"));
    job.set("pipeline", object("id", body.get("pipeline_id")));
    body.propertyStream()
        .filter(field -> field.getKey().startsWith("build_"))
        .forEach(field -> job.set(field.getKey().substring("build_".length()), field.getValue()));
  }

  private static ObjectNode release(JsonNode body) {
    return object(
        "id", "gid://gitlab/Release/" + text(body, "/id"),
        "tagName", body.get("tag"),
        "createdAt", body.get("created_at"),
        "releasedAt", body.get("released_at"),
        "commit", object("sha", body.at("/commit/id")));
  }

  Stream<ObjectNode> log(String head, Instant since) {
    return git.log(head)
        .filter(commit -> !isBefore(commit, "/updated_at", since))
        .map(
            commit ->
                object(
                    "id", commit.get("id"),
                    "parent_ids", git.parents(commit),
                    "message", GitLabWebhooks.message(commit),
                    "authored_date", commit.get("timestamp"),
                    "author_name", commit.at("/author/name"),
                    "author_email", commit.at("/author/email")));
  }

  /** Returns a merge request's node in GraphQL, without the notes. */
  ObjectNode details(String iid) {
    JsonNode pull = git.one("pulls", iid);
    List<ObjectNode> commits =
        git.log(text(pull, "/head/sha")).limit(pull.path("commits").asLong()).toList();
    List<ObjectNode> nodes =
        commits.stream()
            .map(
                commit ->
                    object(
                        "sha", commit.get("id"),
                        "message", GitLabWebhooks.message(commit),
                        "authoredDate", commit.get("timestamp"),
                        "authorName", commit.at("/author/name"),
                        "authorEmail", commit.at("/author/email")))
            .toList();
    Stream<JsonNode> paths =
        commits.stream().flatMap(commit -> commit.get("modified").valueStream());
    return object(
        "iid", iid,
        "diffStatsSummary",
            copy(pull)
                .retain("additions", "deletions")
                .put("fileCount", pull.path("changed_files").asInt()),
        "diffStats", paths.distinct().map(path -> object("path", path)).toList(),
        "commits", object("nodes", nodes));
  }
}
