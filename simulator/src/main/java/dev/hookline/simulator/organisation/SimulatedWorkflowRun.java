package dev.hookline.simulator.organisation;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A simulated GitHub Actions workflow run. A re-run keeps the id and increments the attempt number.
 */
public final class SimulatedWorkflowRun {

  private final SimulatedRepository repository;
  private final User actor;
  private final String workflow;
  private final long id;
  private final Json head;
  private final Json run;
  private int attempt = 1;
  private Instant startedAt;

  SimulatedWorkflowRun(
      SimulatedRepository repository,
      User actor,
      Instant at,
      String workflow,
      String event,
      String branch) {
    this.repository = repository;
    this.actor = actor;
    this.workflow = workflow;
    this.id = repository.organisation.nextId();
    this.head = Json.of("head_branch", branch, "head_sha", repository.head(branch));
    this.run =
        head.with("id", id, "name", workflow, "event", event, "actor", actor.json())
            .put("html_url", url(), "created_at", at);
    request(at);
  }

  public void start(Instant at) {
    send(at, "in_progress", "in_progress", null);
  }

  /**
   * Completes the run's current attempt, but not its jobs.
   *
   * @param conclusion such as {@code success}, {@code failure} or {@code cancelled}
   */
  public void complete(Instant at, String conclusion) {
    send(at, "completed", "completed", conclusion);
  }

  public void rerun(Instant at) {
    attempt++;
    request(at);
  }

  /** Queues a job of the current attempt. */
  public Job job(Instant at, String name) {
    return new Job(at, name);
  }

  private void request(Instant at) {
    startedAt = at;
    send(at, "requested", "queued", null);
  }

  private void send(Instant at, String action, String status, @Nullable String conclusion) {
    Json current =
        run.with("run_attempt", attempt, "status", status, "conclusion", conclusion)
            .put("run_started_at", startedAt, "updated_at", at);
    Json body =
        Json.of("action", action, "workflow_run", current, "workflow", Json.of("name", workflow));
    repository.send("workflow_run", at, actor, body);
  }

  private String url() {
    return repository.url() + "/actions/runs/" + id;
  }

  /** A job within one attempt of the run. It is queued when it is created. */
  public final class Job {

    private final Json job;
    private Instant jobStartedAt;

    private Job(Instant at, String name) {
      long jobId = repository.organisation.nextId();
      job =
          head.with("id", jobId, "run_id", id, "run_attempt", attempt, "name", name)
              .put("workflow_name", workflow, "html_url", url() + "/job/" + jobId)
              .put("created_at", at);
      jobStartedAt = at;
      send(at, "queued", null);
    }

    public void start(Instant at) {
      jobStartedAt = at;
      send(at, "in_progress", null);
    }

    /** Completes the job with a conclusion such as {@code success} or {@code failure}. */
    public void complete(Instant at, String conclusion) {
      send(at, "completed", conclusion);
    }

    private void send(Instant at, String status, @Nullable String conclusion) {
      Json current =
          job.with("status", status, "conclusion", conclusion, "started_at", jobStartedAt)
              .put("completed_at", conclusion == null ? null : at);
      repository.send(
          "workflow_job", at, actor, Json.of("action", status, "workflow_job", current));
    }
  }
}
