package dev.hookline.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The newest state of one attempt of a CI run.
 *
 * @param runId id of the run; a re-run keeps the id
 * @param attempt number of the attempt, from 1
 * @param workflow name of the workflow
 * @param workflowId the provider's id of the workflow; 0 if it sends none
 * @param runName name of this run
 * @param event what started it, such as {@code push} or {@code pull_request}
 * @param branch branch that it ran for
 * @param sha commit that it ran for
 * @param status such as {@code queued}, {@code in_progress} or {@code completed}
 * @param conclusion such as {@code success}, {@code failure} or {@code cancelled}; empty until it
 *     is completed
 * @param startedAt when the attempt was requested
 * @param updatedAt last change; for a completed run its end
 * @param queuedSeconds how long it waited to start, if the provider says so
 * @param runSeconds how long it ran, without waiting for manual jobs, if the provider says so
 * @param url its page
 * @param parentRunId for a child pipeline, the pipeline that started it; otherwise 0
 */
public record WorkflowRun(
    Origin origin,
    long repoId,
    long runId,
    long attempt,
    String workflow,
    long workflowId,
    String runName,
    String event,
    String branch,
    String sha,
    String status,
    String conclusion,
    Instant startedAt,
    Instant updatedAt,
    @Nullable Long queuedSeconds,
    @Nullable Long runSeconds,
    String url,
    long parentRunId)
    implements RepositoryObject {

  public WorkflowRun {
    workflow = Limits.text(workflow);
    runName = Limits.text(runName);
    event = Limits.text(event);
    branch = Limits.id(branch);
    sha = Limits.id(sha);
    status = Limits.text(status);
    conclusion = Limits.text(conclusion);
    url = Limits.url(url);
  }
}
