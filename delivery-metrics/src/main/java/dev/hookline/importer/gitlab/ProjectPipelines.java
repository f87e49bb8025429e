package dev.hookline.importer.gitlab;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.copy;
import static dev.hookline.reconciler.api.ApiFields.id;
import static dev.hookline.reconciler.api.ApiFields.isBefore;
import static dev.hookline.reconciler.api.ApiFields.text;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Emits the webhook events for a project's finished pipelines and jobs. */
final class ProjectPipelines {
  /**
   * The statuses in which a pipeline counts as completed. {@code manual} means that it waits for a
   * manual job.
   */
  private static final Set<String> COMPLETED =
      Set.of("success", "failed", "canceled", "skipped", "manual");

  /**
   * How far a repeated import looks back for jobs. They are listed by creation time, and a manual
   * job may run much later.
   */
  private static final Duration MAX_JOB_WAIT = Duration.ofDays(35);

  private static final List<String> JOB_FIELDS =
      List.of(
          "id",
          "name",
          "status",
          "allow_failure",
          "created_at",
          "started_at",
          "finished_at",
          "queued_duration");

  private ProjectPipelines() {}

  /**
   * Emits the completed pipelines. Child pipelines take a second query, because GitLab omits them
   * by default.
   */
  static void emitPipelines(ProjectStep project) {
    if (!project.hasCi()) {
      return;
    }
    for (ObjectNode filter : List.of(object(), object("source", "parent_pipeline"))) {
      project.forEach(
          "pipeline",
          project.nodes("Pipelines", filter.put("since", project.since().toString())),
          pipeline -> emitPipeline(project, pipeline));
    }
  }

  private static void emitPipeline(ProjectStep project, JsonNode pipeline) {
    String status = text(pipeline, "/status").toLowerCase(Locale.ROOT);
    if (!COMPLETED.contains(status)) {
      return;
    }
    long id = ProjectStep.numericId(pipeline);
    ObjectNode attributes =
        object(
            "id", id,
            "status", status,
            "name", pipeline.path("name"),
            "source", pipeline.path("source"),
            "ref",
                pipeline.at("/mergeRequest/sourceBranch").asText(pipeline.path("ref").asText("")),
            "sha", pipeline.path("sha"),
            "url", project.url("pipelines/" + id),
            "created_at", pipeline.path("createdAt"),
            "finished_at", pipeline.path("finishedAt"),
            "duration", pipeline.path("duration"),
            "queued_duration", pipeline.path("queuedDuration"));
    ObjectNode payload = object("object_attributes", attributes);
    if (status.equals("manual")) {
      // The status "manual" can hide a failed job, so the jobs are needed to tell the result.
      ArrayNode builds = payload.putArray("builds");
      project
          .list("/pipelines/" + id + "/jobs")
          .forEach(job -> builds.add(copy(job).retain(JOB_FIELDS)));
    }
    if (pipeline.hasNonNull("upstream")) {
      payload
          .putObject("source_pipeline")
          .put("pipeline_id", ProjectStep.numericId(pipeline.get("upstream")));
    }
    Instant at = time(pipeline, pipeline.hasNonNull("finishedAt") ? "/finishedAt" : "/updatedAt");
    project.emit("pipeline", at, pipeline.path("user"), payload);
  }

  static void emitJobs(ProjectStep project) {
    if (!project.hasCi()) {
      return;
    }
    Instant since = project.createdSince(MAX_JOB_WAIT);
    project.forEach(
        "job",
        project
            .list("/jobs")
            .takeWhile(job -> !isBefore(job, "/created_at", since))
            .filter(job -> job.hasNonNull("finished_at")),
        job -> emitJob(project, job));
  }

  private static void emitJob(ProjectStep project, JsonNode job) {
    ObjectNode payload = object("pipeline_id", id(job, "/pipeline/id"));
    for (String field : JOB_FIELDS) {
      payload.set("build_" + field, job.get(field));
    }
    project.emit("build", time(job, "/finished_at"), job.path("user"), payload);
  }
}
