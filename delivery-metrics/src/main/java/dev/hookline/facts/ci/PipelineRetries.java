package dev.hookline.facts.ci;

import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import dev.hookline.model.WorkflowTransition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Splits a GitLab pipeline into attempts. A retried pipeline keeps its id and has no attempt
 * number, so an attempt is taken to end at each failure or cancellation that was followed by a
 * retry.
 */
final class PipelineRetries {

  private PipelineRetries() {}

  /**
   * Splits a GitLab pipeline into its attempts, oldest first. A pipeline without failures has a
   * single attempt.
   *
   * @param failures the pipeline's failures and cancellations, in any order
   */
  static List<RunAttempt> split(RunAttempt pipeline, List<WorkflowTransition> failures) {
    WorkflowRun run = pipeline.run();
    List<WorkflowTransition> endings = new ArrayList<>();
    failures.stream()
        .filter(failure -> failure.at().isBefore(run.updatedAt()))
        .sorted(
            Comparator.comparing(WorkflowTransition::at).thenComparing(WorkflowTransition::state))
        .forEach(endings::add);
    if (endings.isEmpty()) {
      return List.of(pipeline);
    }
    endings.add(newestState(run));

    List<RunAttempt> attempts = new ArrayList<>();
    List<WorkflowJob> remainingJobs = new ArrayList<>(pipeline.jobs());
    for (int i = 0; i < endings.size() - 1; i++) {
      WorkflowTransition failure = endings.get(i);
      if (wasRetried(failure, endings.get(i + 1), pipeline.jobs())) {
        List<WorkflowJob> jobs = startedBefore(failure.at(), remainingJobs).toList();
        remainingJobs.removeIf(job -> RunAttempt.startedBefore(job, failure.at()));
        attempts.add(nextAttempt(run, attempts, failure, jobs));
      }
    }
    attempts.add(nextAttempt(run, attempts, newestState(run), remainingJobs));
    return attempts;
  }

  /**
   * Returns whether a failure was followed by a retry, meaning that the pipeline then succeeded or
   * an earlier job ran again. A second failure alone is no proof, because starting a manual job
   * also makes a failed pipeline run and fail again. If no jobs are known, a retry is assumed.
   */
  private static boolean wasRetried(
      WorkflowTransition failure, WorkflowTransition nextEnding, List<WorkflowJob> jobs) {
    if (jobs.isEmpty() || nextEnding.state().equals("success")) {
      return true;
    }
    Set<String> earlierNames =
        startedBefore(failure.at(), jobs).map(WorkflowJob::name).collect(Collectors.toSet());
    // Include the end time, because a running pipeline's newest state is dated by the start of its
    // last job.
    return startedBefore(nextEnding.at().plusMillis(1), jobs)
        .filter(job -> !RunAttempt.startedBefore(job, failure.at()))
        .anyMatch(job -> earlierNames.contains(job.name()));
  }

  private static RunAttempt nextAttempt(
      WorkflowRun run,
      List<RunAttempt> earlierAttempts,
      WorkflowTransition ending,
      List<WorkflowJob> jobs) {
    boolean isRetry = !earlierAttempts.isEmpty();
    Instant startedAt =
        isRetry
            ? retriedAt(earlierAttempts.get(earlierAttempts.size() - 1).run().updatedAt(), jobs)
            : run.startedAt();
    // After a retry, GitLab's durations still include the jobs that were not repeated.
    Long queuedSeconds = isRetry ? null : run.queuedSeconds();
    Long runSeconds = isRetry && !jobs.isEmpty() ? null : ending.runSeconds();
    return new RunAttempt(
        new WorkflowRun(
            run.origin(),
            run.repoId(),
            run.runId(),
            earlierAttempts.size() + 1,
            run.workflow(),
            run.workflowId(),
            run.runName(),
            run.event(),
            run.branch(),
            run.sha(),
            ending.state().isEmpty() ? run.status() : "completed",
            ending.state(),
            startedAt,
            ending.at(),
            queuedSeconds,
            runSeconds,
            run.url(),
            run.parentRunId()),
        jobs);
  }

  /**
   * Returns when a retry started, which is when its first job was created, or the time of the
   * failure if no jobs are known.
   */
  private static Instant retriedAt(Instant failedAt, List<WorkflowJob> jobs) {
    return jobs.stream()
        .flatMap(
            job -> Stream.of(job.createdAt(), RunnerWaits.reportedQueuedAt(job), job.startedAt()))
        .filter(time -> time != null && !time.isBefore(failedAt))
        .min(Comparator.naturalOrder())
        .orElse(failedAt);
  }

  private static WorkflowTransition newestState(WorkflowRun run) {
    return new WorkflowTransition(
        run.origin(),
        run.repoId(),
        run.runId(),
        /* jobId= */ 0,
        run.conclusion(),
        run.updatedAt(),
        run.runSeconds());
  }

  private static Stream<WorkflowJob> startedBefore(Instant time, List<WorkflowJob> jobs) {
    return jobs.stream().filter(job -> RunAttempt.startedBefore(job, time));
  }
}
