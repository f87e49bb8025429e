package dev.hookline.provider.github;

import dev.hookline.model.ModelObject;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads the runs and jobs of GitHub Actions. */
final class GitHubWorkflows {

  static final List<String> RUN_PATHS =
      PathTree.paths(
          """
    workflow: name
    workflow_run: id run_attempt name event head_branch head_sha status conclusion html_url
    workflow_run: created_at run_started_at updated_at
    """);

  static final List<String> JOB_PATHS =
      PathTree.paths(
          """
    workflow_job: id run_id run_attempt name status conclusion
    workflow_job: created_at started_at completed_at
    """);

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
    // With run-name in the workflow file, each run has a name of its own.
    String workflow = event.fields().text("workflow.name");
    return List.of(
        new WorkflowRun(
            event.latest(updatedAt.get(), rank(run)),
            event.repoId(),
            id,
            attempt(run),
            workflow.isEmpty() ? run.text("name") : workflow,
            run.text("name"),
            run.string("event"),
            run.text("head_branch"),
            run.string("head_sha"),
            run.string("status"),
            run.string("conclusion"),
            startedAt.get(),
            updatedAt.get(),
            /* queuedSeconds= */ null,
            /* runSeconds= */ null,
            run.text("html_url")));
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
    return List.of(
        new WorkflowJob(
            // A job has no time of its last change, and goes through its statuses once.
            event.latest(Instant.EPOCH, rank),
            event.repoId(),
            runId,
            attempt(job),
            id,
            job.text("name"),
            job.string("status"),
            job.string("conclusion"),
            createdAt.get(),
            // A queued job has a started_at too, which is the time of its creation.
            rank == QUEUED ? null : job.time("started_at").orElse(null),
            rank == COMPLETED ? job.time("completed_at").orElse(null) : null));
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
