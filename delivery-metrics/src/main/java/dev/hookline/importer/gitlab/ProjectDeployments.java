package dev.hookline.importer.gitlab;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.isBefore;
import static dev.hookline.reconciler.api.ApiFields.text;
import static dev.hookline.reconciler.api.ApiFields.time;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.deployment.EnvironmentClassifier;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Emits the webhook events for a project's deployments and releases. */
final class ProjectDeployments {
  private static final Set<String> FINISHED = Set.of("success", "failed", "canceled");

  private final ProjectStep project;
  private final Map<String, String> tiers = new HashMap<>();
  private final List<JsonNode> inProduction = new ArrayList<>();

  ProjectDeployments(ProjectStep project) {
    this.project = project;
  }

  /**
   * Emits the deployments that changed in the period to import. They are read most recently updated
   * first, because in ascending order a concurrent update would shift the pages, and a deployment
   * could be missed. Sorting by id is not possible, because GitLab's {@code updated_after} filter
   * requires sorting by {@code updated_at}.
   */
  void emitAll() {
    project
        .list("/deployments?order_by=updated_at&sort=desc&updated_after=" + project.since())
        .forEach(
            deployment -> {
              readTiersOnce();
              project.attempt("deployment", deployment, () -> emitDeployment(deployment));
            });
  }

  /**
   * Returns the {@code ref} and {@code sha} of each finished production deployment that {@link
   * #emitAll} has read, including failed and canceled ones.
   */
  List<JsonNode> inProduction() {
    return inProduction;
  }

  /**
   * Emits an event when a deployment's CI job has started, and another when the deployment has
   * finished. A deployment that was created through GitLab's API has no job, so it gets only the
   * second event.
   */
  private void emitDeployment(JsonNode deployment) {
    String status = text(deployment, "/status");
    JsonNode job = deployment.path("deployable");
    if (job.hasNonNull("started_at")) {
      emitStatus(deployment, "running", time(job, "/started_at"));
    }
    if (FINISHED.contains(status)) {
      String finishedAt = job.hasNonNull("finished_at") ? "/deployable/finished_at" : "/updated_at";
      emitStatus(deployment, status, time(deployment, finishedAt));
      String environment = text(deployment, "/environment/name");
      boolean isMarked = tier(environment).equals("production");
      if (EnvironmentClassifier.of(project.catalog())
          .decide(environment, isMarked, false)
          .isProduction()) {
        inProduction.add(object("ref", deployment.path("ref"), "sha", deployment.path("sha")));
      }
    }
  }

  private void emitStatus(JsonNode deployment, String status, Instant at) {
    String environment = text(deployment, "/environment/name");
    ObjectNode payload =
        object(
            "deployment_id", deployment.path("id"),
            "status", status,
            "status_changed_at", at,
            "environment", environment,
            "environment_tier", tier(environment),
            "ref", deployment.path("ref"),
            "commit_url", project.url("commit/" + text(deployment, "/sha")),
            "deployable_url", deployment.at("/deployable/web_url"));
    project.emit("deployment", at, deployment.path("user"), payload);
  }

  /**
   * Reads the tier of each environment on the first call, because deployments do not include it.
   */
  private void readTiersOnce() {
    if (tiers.isEmpty()) {
      for (JsonNode listed : project.list("/environments").toList()) {
        tiers.put(listed.path("name").asText(), listed.path("tier").asText(""));
      }
    }
  }

  private String tier(String environment) {
    return tiers.computeIfAbsent(environment, deleted -> "");
  }

  static void emitReleases(ProjectStep project) {
    project.forEach(
        "release",
        project
            .nodes("Releases", object())
            .takeWhile(release -> !isBefore(release, "/createdAt", project.since())),
        release -> emitRelease(project, release));
  }

  private static void emitRelease(ProjectStep project, JsonNode release) {
    String tag = text(release, "/tagName");
    ObjectNode payload =
        object(
            "id", ProjectStep.numericId(release),
            "action", "create",
            "tag", tag,
            "commit", object("id", release.at("/commit/sha")),
            "url", project.url("releases/" + URLEncoder.encode(tag, UTF_8)),
            "created_at", release.path("createdAt"),
            "released_at", release.path("releasedAt"));
    project.emit("release", time(release, "/createdAt"), object(), payload);
  }
}
