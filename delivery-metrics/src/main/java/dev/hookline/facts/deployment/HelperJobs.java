package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.facts.incremental.Index;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.DeploymentStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects CI jobs that only prepare or check a deployment, and so must not count as deployments.
 *
 * <p>GitHub creates a deployment for every job that names an environment, even if the job only
 * reads the environment's secrets. Without this check, a successful build would count although the
 * job that really deploys failed or never ran.
 */
final class HelperJobs {
  private record WorkflowTarget(String workflow, String sha, String environment) {
    static WorkflowTarget of(DeploymentStatus status) {
      return new WorkflowTarget(status.workflow(), status.sha(), status.environment());
    }
  }

  private final Patterns deployingJobs;
  private final Map<String, Patterns.Decision> decisionsByJob = new HashMap<>();
  private final Index<WorkflowTarget, DeploymentStatus> ofDeployingJobs;

  HelperJobs(Patterns deployingJobs, Relation<DeploymentStatus> statuses) {
    this.deployingJobs = deployingJobs;
    this.ofDeployingJobs =
        statuses
            .filter(status -> !status.job().isEmpty() && decide(status.job()).matches())
            .index(WorkflowTarget::of, Comparator.comparingLong(DeploymentStatus::id));
  }

  /**
   * Returns whether a deployment status comes from a helper job, which only prepares or checks a
   * deployment. The catalog's {@code deploying_jobs} patterns decide which jobs really deploy. A
   * job that no pattern matches is a helper only if a deploying job of the same workflow reports
   * the same commit and environment.
   */
  boolean isByHelper(DeploymentStatus status) {
    if (status.job().isEmpty()) {
      return false;
    }
    Patterns.Decision decision = decide(status.job());
    return decision.decidedBy() == DecidedBy.NOBODY
        ? ofDeployingJobs.first(WorkflowTarget.of(status)) != null
        : !decision.matches();
  }

  /**
   * Matches a job's name against the {@code deploying_jobs} patterns. GitHub names a job in a
   * reusable workflow {@code caller / job}, so only the last part is used.
   */
  private Patterns.Decision decide(String job) {
    return decisionsByJob.computeIfAbsent(
        job, unused -> deployingJobs.decide(List.of(job.replaceFirst("^.* / ", ""))));
  }
}
