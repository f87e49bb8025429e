package dev.hookline.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An intermediate state of a CI run or job, which is stored separately because the provider's later
 * events no longer show it.
 *
 * @param jobId id of the job; 0 for a state of the whole run
 * @param state for a job, {@link #WAITING} or {@link #QUEUED}; for a pipeline that can be retried,
 *     failure or cancelled
 * @param at when the state began
 * @param runSeconds how long the pipeline had run by then, if the provider says so
 */
public record WorkflowTransition(
    Origin origin,
    long repoId,
    long runId,
    long jobId,
    String state,
    Instant at,
    @Nullable Long runSeconds)
    implements RepositoryObject {

  /** The job waits for an approval. */
  public static final String WAITING = "waiting";

  /** The job needs no further approval, and waits for a runner. */
  public static final String QUEUED = "queued";

  public WorkflowTransition {
    state = Limits.text(state);
  }
}
