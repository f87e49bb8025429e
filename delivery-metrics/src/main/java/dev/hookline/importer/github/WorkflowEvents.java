package dev.hookline.importer.github;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.copy;
import static dev.hookline.reconciler.api.ApiFields.id;
import static dev.hookline.reconciler.api.ApiFields.isBefore;
import static dev.hookline.reconciler.api.ApiFields.text;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.reconciler.api.ApiException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Emits one webhook event for each attempt of a workflow run and for each job, in its latest state.
 */
final class WorkflowEvents {
  /** GitHub returns at most this many runs for one filter. */
  private static final int MAX_RUNS = 1_000;

  /** How far a repeated import looks back for runs that have since ended or been re-run. */
  private static final Duration USUAL_DURATION = Duration.ofDays(3);

  /**
   * GitHub's time limit for a job. If a run seems to take longer, its {@code updated_at} was
   * probably changed after it ended.
   */
  private static final Duration MAX_JOB_DURATION = Duration.ofHours(6);

  /**
   * Limits the extra requests in one import step: {@link #emitRuns} fetches the jobs of at most
   * this many runs with {@linkplain #hasUnreliableTimes unreliable times}.
   */
  private static final int MAX_UNRELIABLE_RUNS = 5;

  private final GitHubRepositoryStep repository;
  private @Nullable Map<String, String> workflowNames;
  private int unreliableRuns;

  WorkflowEvents(GitHubRepositoryStep repository) {
    this.repository = repository;
  }

  /**
   * Emits the workflow runs that the catalog defines as deployments. Their jobs are included if the
   * catalog's rule names a job.
   */
  void emitDeployingRuns() {
    List<Catalog.Rule> rules =
        repository.catalog().rulesFor(repository.name()).stream()
            .filter(rule -> rule.by() == Catalog.By.WORKFLOW)
            .toList();
    if (rules.isEmpty()) {
      return;
    }
    workflowNames()
        .forEach(
            (id, name) -> {
              List<Catalog.Rule> workflowRules =
                  rules.stream().filter(rule -> rule.name().equals(name)).toList();
              if (!workflowRules.isEmpty()) {
                forEach(
                    "/actions/workflows/" + id,
                    DeploymentEvents.MAX_DURATION,
                    run ->
                        emitRun(
                            run, workflowRules.stream().anyMatch(rule -> needsJobs(rule, run))));
              }
            });
  }

  private static boolean needsJobs(Catalog.Rule rule, JsonNode run) {
    return !rule.job().isEmpty()
        && !run.path("event").asText().startsWith("pull_request")
        && (rule.branch().isEmpty() || rule.branch().equals(run.path("head_branch").asText()));
  }

  void emitRuns() {
    forEach(
        "/actions",
        USUAL_DURATION,
        run -> emitRun(run, hasUnreliableTimes(run) && ++unreliableRuns <= MAX_UNRELIABLE_RUNS));
  }

  /**
   * Returns whether a run was re-run, or was last updated more than {@link #MAX_JOB_DURATION} after
   * its creation. Only the times of its jobs then show when it really ran.
   */
  private static boolean hasUnreliableTimes(JsonNode run) {
    return run.path("run_attempt").asInt() > 1
        || isBefore(run, "/created_at", time(run, "/updated_at").minus(MAX_JOB_DURATION));
  }

  void emitJobs() {
    forEach("/actions", USUAL_DURATION, this::emitJobsOf);
  }

  /**
   * Calls the action for each recently created run that was updated since {@link
   * GitHubRepositoryStep#since}, newest first. GitHub returns at most 1,000 runs per query, so a
   * longer list is read with several queries, each for earlier creation times.
   *
   * @param owner {@code /actions} for all runs, or the API path of one workflow
   * @param changesFor how long after its creation a run may still be updated
   */
  private void forEach(String owner, Duration changesFor, Consumer<JsonNode> action) {
    Instant from = repository.createdSince(changesFor);
    Instant to = repository.events().until();
    Set<Long> seen = new HashSet<>();
    while (!to.isBefore(from)) {
      List<Instant> times = new ArrayList<>();
      String path =
          repository.path(owner + "/runs?exclude_pull_requests=true&created=" + from + ".." + to);
      AtomicInteger listed = new AtomicInteger();
      repository.forEach(
          "run",
          repository.api().list(path, "/workflow_runs").limit(MAX_RUNS),
          run -> {
            listed.incrementAndGet();
            times.add(time(run, "/created_at"));
            if (seen.add(id(run, "/id"))
                && !time(run, "/updated_at").isBefore(repository.since())) {
              action.accept(run);
            }
          });
      if (listed.get() < MAX_RUNS || times.isEmpty()) {
        return;
      }
      to = Collections.min(List.of(Collections.min(times), to.minusSeconds(1)));
    }
  }

  /**
   * Emits all attempts of a run, oldest first. If a previous import has sent the last attempt, it
   * has sent the earlier ones too, so they are not fetched again.
   */
  private void emitRun(JsonNode run, boolean withJobs) {
    if (withJobs) {
      emitJobsOf(run);
    }
    if (run.path("run_attempt").asInt() > 1
        && !repository.events().wasImported("workflow_run", payload(run))) {
      for (int attempt = 1; attempt < run.path("run_attempt").asInt(); attempt++) {
        String path = path(run) + "/attempts/" + attempt;
        ignoreIfExpired(() -> emitAttempt(repository.api().get(path)));
      }
    }
    emitAttempt(run);
  }

  private void emitJobsOf(JsonNode run) {
    ignoreIfExpired(
        () ->
            repository.forEach(
                "job",
                repository.api().list(path(run) + "/jobs?filter=all", "/jobs"),
                job -> emitJob(job, run.path("actor"))));
  }

  /**
   * Runs a request and ignores a 404 or 410 response, because GitHub removes the details of old
   * runs.
   */
  private static void ignoreIfExpired(Runnable request) {
    try {
      request.run();
    } catch (ApiException e) {
      if (e.status() != 404 && e.status() != 410) {
        throw e;
      }
    }
  }

  private String path(JsonNode run) {
    return repository.path("/actions/runs/" + id(run, "/id"));
  }

  /** Returns the names of the workflows by id. A run's own name may differ from its workflow's. */
  private Map<String, String> workflowNames() {
    if (workflowNames == null) {
      Map<String, String> found = new LinkedHashMap<>();
      repository
          .api()
          .list(repository.path("/actions/workflows"), "/workflows")
          .forEach(
              workflow -> found.put(workflow.path("id").asText(), workflow.path("name").asText()));
      workflowNames = found;
    }
    return workflowNames;
  }

  private void emitAttempt(JsonNode run) {
    ObjectNode payload = payload(run);
    if (run.hasNonNull("workflow_id")) {
      payload.set("workflow", object("name", workflowNames().get(text(run, "/workflow_id"))));
    }
    repository.emit("workflow_run", time(run, "/updated_at"), run.path("actor"), payload);
  }

  private static ObjectNode payload(JsonNode run) {
    return object(
        "action", action(run, "requested"),
        "workflow_run", copy(run).remove(List.of("repository", "head_repository")));
  }

  private void emitJob(JsonNode job, JsonNode actor) {
    repository.emit(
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
