package dev.hookline.facts.ci;

import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Detects flaky CI jobs, which failed and then passed on the same commit. The pass may be in the
 * same attempt, in a later attempt, or in another run of the same workflow.
 *
 * <p>Sibling child pipelines often use the same job names, so a job in another child pipeline
 * counts as a retry only if it was created after the failure.
 */
final class FlakyJobs {
  private static final Set<String> FAILURES = Set.of("failure", "timed_out");
  private static final BinaryOperator<Pass> LATER =
      BinaryOperator.maxBy(Comparator.comparing(Pass::at));

  private record Pass(WorkflowJob job, Instant at) {}

  private record JobInRun(long runId, String job) {}

  private record JobOnCommit(String sha, String workflow, String job) {}

  private final Map<JobInRun, Pass> lastPassInRun = new HashMap<>();
  private final Map<JobOnCommit, Pass> lastPassOnCommit = new HashMap<>();

  FlakyJobs(List<RunAttempt> attempts) {
    attempts.forEach(attempt -> attempt.jobs().forEach(job -> addIfPassed(attempt, job)));
  }

  /**
   * Returns whether a job failed and later passed. Only the failed job is flagged, not the retry
   * that passed.
   */
  boolean isFlaky(WorkflowRun run, WorkflowJob job) {
    Instant failedAt = job.completedAt();
    if (failedAt == null || !FAILURES.contains(job.conclusion())) {
      return false;
    }
    return repeats(lastPassInRun.get(new JobInRun(job.runId(), job.name())), job, failedAt)
        || repeats(lastPassOnCommit.get(onCommit(run, job)), job, failedAt);
  }

  private void addIfPassed(RunAttempt attempt, WorkflowJob job) {
    Instant startedAt = job.startedAt();
    if (startedAt == null || !job.conclusion().equals("success")) {
      return;
    }
    lastPassInRun.merge(new JobInRun(job.runId(), job.name()), new Pass(job, startedAt), LATER);
    if (!attempt.run().sha().isEmpty()) {
      Instant repeatedAt = attempt.isInChildPipeline(job) ? job.createdAt() : startedAt;
      lastPassOnCommit.merge(onCommit(attempt.run(), job), new Pass(job, repeatedAt), LATER);
    }
  }

  private static JobOnCommit onCommit(WorkflowRun run, WorkflowJob job) {
    return new JobOnCommit(run.sha(), run.workflow(), job.name());
  }

  private static boolean repeats(@Nullable Pass pass, WorkflowJob failed, Instant failedAt) {
    return pass != null && !pass.at().isBefore(failedAt) && !areSiblings(pass.job(), failed);
  }

  /**
   * Returns whether two jobs with the same name ran side by side, as in a matrix, rather than as a
   * retry. Outside GitLab, a job is never retried within an attempt.
   */
  private static boolean areSiblings(WorkflowJob first, WorkflowJob second) {
    return !CiFacts.isGitLab(first)
        && first.runId() == second.runId()
        && first.attempt() == second.attempt();
  }
}
