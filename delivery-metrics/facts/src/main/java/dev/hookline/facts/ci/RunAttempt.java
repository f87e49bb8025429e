package dev.hookline.facts.ci;

import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import java.time.Instant;
import java.util.List;

/** An attempt of a run, with the jobs that count for it. They include those of child pipelines. */
record RunAttempt(WorkflowRun run, List<WorkflowJob> jobs) {

  /** The clocks of runs and jobs may differ by this much. */
  private static final long CLOCK_SKEW_SECONDS = 2;

  /**
   * Selects the jobs that count. A skipped job has a start, but never had a runner. A re-run lists
   * the jobs that it did not repeat, with their times from the earlier attempt.
   */
  static RunAttempt of(WorkflowRun run, List<WorkflowJob> listedJobs) {
    Instant earliestStart = run.startedAt().minusSeconds(CLOCK_SKEW_SECONDS);
    return new RunAttempt(
        run,
        listedJobs.stream()
            .filter(job -> job.attempt() == run.attempt())
            .filter(job -> !job.conclusion().equals("skipped"))
            .filter(job -> !startedBefore(job, earliestStart))
            .toList());
  }

  /** A job that ended without a runner counts by its end. */
  static boolean startedBefore(WorkflowJob job, Instant time) {
    Instant startedAt = job.startedAt();
    Instant completedAt = job.completedAt();
    return (startedAt != null && startedAt.isBefore(time))
        || (completedAt != null && !completedAt.isAfter(time));
  }

  boolean isInChildPipeline(WorkflowJob job) {
    return job.runId() != run.runId();
  }
}
