package dev.hookline.provider.github;

import static dev.hookline.model.WorkflowTransition.WAITING;

import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import dev.hookline.model.WorkflowTransition;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the runs and jobs of GitHub Actions. */
final class GitHubWorkflows {

  static final List<String> RUN_PATHS =
      PathTree.paths(
          """
    workflow: name
    workflow_run: id run_attempt name event head_branch head_sha status conclusion html_url
    workflow_run: workflow_id created_at run_started_at updated_at
    """);

  static final List<String> JOB_PATHS =
      PathTree.paths(
          """
    workflow_job: id run_id run_attempt name status conclusion runner_name
    workflow_job: created_at started_at completed_at
    """);

  private static final Pattern JOB_PAGE =
      Pattern.compile("/actions/runs/(?<run>\\d{1,18})/job/(?<job>[1-9]\\d{0,17})\\b");

  private static final int QUEUED = 0;
  private static final int IN_PROGRESS = 1;
  private static final int COMPLETED = 2;

  private GitHubWorkflows() {}

  static List<ModelObject> readRun(ParsedEvent event) {
    Fields run = event.fields().at("workflow_run");
    long id = run.number("id").orElse(0);
    Optional<Instant> startedAt = run.time("run_started_at").or(() -> run.time("created_at"));
    Optional<Instant> updatedAt = run.time("updated_at");
    if (event.repoId() == 0 || id == 0 || startedAt.isEmpty() || updatedAt.isEmpty()) {
      return List.of();
    }
    // Prefer the workflow's name, because with run-name in the workflow file each run has a
    // different name.
    String workflow = event.fields().text("workflow.name");
    return List.of(
        new WorkflowRun(
            event.latest(updatedAt.get(), rank(run)),
            event.repoId(),
            /* runId= */ id,
            attempt(run),
            /* workflow= */ workflow.isEmpty() ? run.text("name") : workflow,
            run.number("workflow_id").orElse(0),
            /* runName= */ run.text("name"),
            run.string("event"),
            run.text("head_branch"),
            run.string("head_sha"),
            run.string("status"),
            run.string("conclusion"),
            startedAt.get(),
            updatedAt.get(),
            /* queuedSeconds= */ null,
            /* runSeconds= */ null,
            run.text("html_url"),
            /* parentRunId= */ 0));
  }

  static List<ModelObject> readJob(ParsedEvent event) {
    Fields job = event.fields().at("workflow_job");
    long id = job.number("id").orElse(0);
    long runId = job.number("run_id").orElse(0);
    Optional<Instant> createdAt =
        job.time("created_at").or(() -> job.time("started_at")).or(() -> job.time("completed_at"));
    if (event.repoId() == 0 || id == 0 || runId == 0 || createdAt.isEmpty()) {
      return List.of();
    }
    int rank = rank(job);
    // A job has no updated_at. It passes through each status only once, so the status alone orders
    // its versions.
    Origin origin = event.latest(Instant.EPOCH, rank);
    WorkflowJob newestState =
        new WorkflowJob(
            origin,
            event.repoId(),
            runId,
            attempt(job),
            id,
            job.text("name"),
            job.string("status"),
            job.string("conclusion"),
            createdAt.get(),
            /* startedAt= */ hadRunner(job) ? job.time("started_at").orElse(null) : null,
            /* completedAt= */ rank == COMPLETED ? job.time("completed_at").orElse(null) : null,
            /* queuedSeconds= */ null);
    if (!job.string("status").equals(WAITING)) {
      return List.of(newestState);
    }
    return List.of(
        newestState,
        new WorkflowTransition(origin, event.repoId(), runId, id, WAITING, createdAt.get(), null));
  }

  /**
   * Returns the start or end of a GitHub Actions job's wait for approval, if the deployment status
   * marks one. The job's own events do not say when it was approved.
   */
  static Optional<WorkflowTransition> readApproval(DeploymentStatus status) {
    if (!status.state().equals(WAITING) && !status.state().equals(WorkflowTransition.QUEUED)) {
      return Optional.empty();
    }
    Matcher jobPage = JOB_PAGE.matcher(status.url());
    if (!jobPage.find()) {
      return Optional.empty();
    }
    return Optional.of(
        new WorkflowTransition(
            status.origin(),
            status.repoId(),
            Long.parseLong(jobPage.group("run")),
            Long.parseLong(jobPage.group("job")),
            status.state(),
            status.at(),
            /* runSeconds= */ null));
  }

  /**
   * Returns whether a runner has started the job. The {@code started_at} field does not show that,
   * because GitHub sets it to the creation time for a job that never had a runner.
   */
  private static boolean hadRunner(Fields job) {
    boolean wasCancelledInQueue =
        job.string("conclusion").equals("cancelled")
            && job.string("runner_name").isEmpty()
            && job.time("started_at").equals(job.time("created_at"));
    return rank(job) != QUEUED && !wasCancelledInQueue;
  }

  private static long attempt(Fields fields) {
    return Math.max(1, fields.number("run_attempt").orElse(1));
  }

  private static int rank(Fields fields) {
    return switch (fields.string("status")) {
      case "completed" -> COMPLETED;
      case "in_progress" -> IN_PROGRESS;
      default -> QUEUED;
    };
  }
}
