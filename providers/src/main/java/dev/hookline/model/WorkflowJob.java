package dev.hookline.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The newest state of a job of a CI run.
 *
 * @param runId run that it belongs to
 * @param attempt attempt of the run
 * @param id the provider's id
 * @param status such as {@code queued} or {@code in_progress}
 * @param conclusion such as {@code success} or {@code failure}; empty until it is completed
 * @param createdAt when it was created; GitLab creates the jobs of all stages at once
 * @param startedAt when a runner started it
 * @param completedAt when it ended
 * @param queuedSeconds how long it waited for a runner before its start, if the provider says so
 */
public record WorkflowJob(
    Origin origin,
    long repoId,
    long runId,
    long attempt,
    long id,
    String name,
    String status,
    String conclusion,
    Instant createdAt,
    @Nullable Instant startedAt,
    @Nullable Instant completedAt,
    @Nullable Long queuedSeconds)
    implements RepositoryObject {

  public WorkflowJob {
    name = Limits.text(name);
    status = Limits.text(status);
    conclusion = Limits.text(conclusion);
  }
}
