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
 * A job that only prepares or checks a deployment is no deployment.
 *
 * <p>GitHub makes a deployment for each job that names an environment, also if the job only reads
 * its secrets. A passed build would then count, although the job that deploys failed or never ran.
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

  /** Takes all statuses of a repository. */
  HelperJobs(Patterns deployingJobs, Relation<DeploymentStatus> statuses) {
    this.deployingJobs = deployingJobs;
    this.ofDeployingJobs =
        statuses
            .filter(status -> !status.job().isEmpty() && decide(status.job()).matches())
            .index(WorkflowTarget::of, Comparator.comparingLong(DeploymentStatus::id));
  }

  /**
   * A job that no pattern matches is a helper if another job of its workflow deploys the commit.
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

  /** GitHub calls a job of a reusable workflow "caller / job". Only the last name is the job's. */
  private Patterns.Decision decide(String job) {
    return decisionsByJob.computeIfAbsent(
        job, unused -> deployingJobs.decide(List.of(job.replaceFirst("^.* / ", ""))));
  }
}
