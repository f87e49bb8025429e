package dev.hookline.facts.ci;

import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowTransition;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds when a CI job began to wait for a runner. For a job that needs an approval, the wait starts
 * after the approval.
 */
final class RunnerWaits {
  private final Map<Long, WorkflowTransition> lastTransitionByJob = new HashMap<>();

  RunnerWaits(Collection<WorkflowTransition> transitions) {
    transitions.stream()
        .filter(transition -> transition.jobId() != 0)
        .sorted(Comparator.comparing(WorkflowTransition::at).thenComparing(RunnerWaits::isApproval))
        .forEach(transition -> lastTransitionByJob.put(transition.jobId(), transition));
  }

  /** Returns when a job began to wait for a runner; null if that is not known. */
  @Nullable Instant queuedAt(WorkflowJob job) {
    // GitLab creates all jobs with the pipeline. They then wait for earlier stages or a manual
    // start, so their creation is not the start of the wait for a runner.
    if (CiFacts.isGitLab(job)) {
      return reportedQueuedAt(job);
    }
    WorkflowTransition transition = lastTransitionByJob.get(job.id());
    if (transition == null || job.createdAt().isAfter(transition.at())) {
      return job.createdAt();
    }
    return isApproval(transition) ? transition.at() : null;
  }

  /**
   * Returns when a runner started a job; null if none did. The result is also null for a job whose
   * approval was refused, although the provider reports a start time for it.
   */
  @Nullable Instant startedAt(WorkflowJob job) {
    Instant startedAt = job.startedAt();
    WorkflowTransition transition = lastTransitionByJob.get(job.id());
    boolean wasRefused =
        job.conclusion().equals("failure")
            && transition != null
            && !isApproval(transition)
            && startedAt != null
            && !startedAt.isAfter(transition.at());
    return wasRefused ? null : startedAt;
  }

  /**
   * Returns when a job was queued, calculated from the queue duration that the provider reports;
   * null if it cannot be calculated. If a job ended without a runner, GitLab's duration keeps
   * growing, so the job's creation time is used as a lower bound.
   */
  static @Nullable Instant reportedQueuedAt(WorkflowJob job) {
    Instant startedAt = job.startedAt();
    Instant completedAt = job.completedAt();
    Long queuedSeconds = job.queuedSeconds();
    if (queuedSeconds == null) {
      return null;
    }
    if (startedAt != null) {
      return startedAt.minusSeconds(queuedSeconds);
    }
    return completedAt == null
        ? null
        : Collections.max(List.of(job.createdAt(), completedAt.minusSeconds(queuedSeconds)));
  }

  private static boolean isApproval(WorkflowTransition transition) {
    return transition.state().equals(WorkflowTransition.QUEUED);
  }
}
