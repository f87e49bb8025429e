package dev.hookline.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A state that a CI run or job has passed through, such as waiting for an approval. It has a row of
 * its own, because {@link WorkflowRun} and {@link WorkflowJob} keep only the newest state.
 *
 * @param jobId id of the job; 0 for a state of the whole run
 * @param state for a job, {@link #WAITING} or {@link #QUEUED}; for a GitLab run, {@code failure} or
 *     {@code cancelled}, because a retry overwrites that result in {@link WorkflowRun}
 * @param at when the state began
 * @param runSeconds how long the run had taken by then, if the provider says so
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
