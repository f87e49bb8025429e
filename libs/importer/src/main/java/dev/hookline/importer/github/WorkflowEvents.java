package dev.hookline.importer.github;

import static dev.hookline.importer.Payloads.object;
import static dev.hookline.importer.api.ApiFields.copy;
import static dev.hookline.importer.api.ApiFields.id;
import static dev.hookline.importer.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.importer.api.ApiException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** The newest event of each attempt of a workflow run, and of each of its jobs. */
final class WorkflowEvents {
  /** GitHub returns at most this many runs for one filter. */
  private static final int MAX_RUNS = 1_000;

  private WorkflowEvents() {}

  static void offerAll(RepositoryEvents repository) {
    Instant from =
        Collections.max(List.of(repository.since(), time(repository.repository(), "/created_at")));
    if (from.isBefore(repository.events().until())) {
      slice(repository, from, repository.events().until());
    }
  }

  /** Both ends are included. */
  private static void slice(RepositoryEvents repository, Instant from, Instant to) {
    String path =
        repository.path("/actions/runs?exclude_pull_requests=true&created=" + from + ".." + to);
    if (repository.api().get(path + "&per_page=1").path("total_count").asInt() >= MAX_RUNS
        && from.isBefore(to)) {
      Instant middle = from.plusSeconds(Duration.between(from, to).toSeconds() / 2);
      slice(repository, from, middle);
      slice(repository, middle.plusSeconds(1), to);
    } else {
      repository.api().list(path, "/workflow_runs").forEach(run -> run(repository, run));
    }
  }

  /**
   * The last attempt is sent last, so a later import can skip the earlier attempts and the jobs.
   */
  private static void run(RepositoryEvents repository, JsonNode run) {
    if (!repository.events().wasImported("workflow_run", payload(run))) {
      String path = repository.path("/actions/runs/" + id(run, "/id"));
      try {
        repository
            .api()
            .list(path + "/jobs?filter=all", "/jobs")
            .forEach(job -> job(repository, job, run.path("actor")));
        for (int attempt = 1; attempt < run.path("run_attempt").asInt(); attempt++) {
          attempt(repository, repository.api().get(path + "/attempts/" + attempt));
        }
      } catch (ApiException e) {
        // GitHub removes the details of old runs.
        if (!e.isPermanent()) {
          throw e;
        }
      }
    }
    attempt(repository, run);
  }

  private static void attempt(RepositoryEvents repository, JsonNode run) {
    repository.offer("workflow_run", time(run, "/updated_at"), run.path("actor"), payload(run));
  }

  private static ObjectNode payload(JsonNode run) {
    return object(
        "action",
        action(run, "requested"),
        "workflow_run",
        copy(run).remove(List.of("repository", "head_repository")));
  }

  private static void job(RepositoryEvents repository, JsonNode job, JsonNode actor) {
    repository.offer(
        "workflow_job",
        time(job, job.hasNonNull("completed_at") ? "/completed_at" : "/started_at"),
        actor,
        object("action", action(job, "queued"), "workflow_job", copy(job).without("steps")));
  }

  private static String action(JsonNode runOrJob, String ifNotStarted) {
    String status = runOrJob.path("status").asText();
    return status.equals("completed") || status.equals("in_progress") ? status : ifNotStarted;
  }
}
