package dev.hookline.facts.ci;

import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import java.time.Instant;
import java.util.List;

/** One attempt of a CI run with its jobs, including the jobs of child pipelines. */
record RunAttempt(WorkflowRun run, List<WorkflowJob> jobs) {

  /** The tolerated difference between the timestamps of a run and those of its jobs. */
  private static final long CLOCK_SKEW_SECONDS = 2;

  /**
   * Creates an attempt with only the jobs that belong to it. Skipped jobs are dropped, because they
   * report a start time without ever having had a runner. Jobs that started before the attempt are
   * dropped too, because a re-run also lists the jobs that it did not repeat.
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

  /**
   * Returns whether a job started before the given time. A job that had ended by then counts too,
   * even if it never got a runner.
   */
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
