package dev.hookline.facts.ci;

import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Computes the run time and queue time of one attempt of a CI run. Run time is the time in which at
 * least one job ran, unless the provider reports a duration itself. Queue time is the time in which
 * no job ran and a job waited for a runner. Other time, such as a wait for an approval, is neither.
 * Without its jobs, a run has only the times that the provider reports.
 */
final class AttemptTimes {
  private final RunAttempt attempt;
  private final WorkflowRun run;
  private final @Nullable Instant finishedAt;
  private final List<Interval> running = new ArrayList<>();
  private final List<Interval> waiting = new ArrayList<>();
  private boolean lacksEndOfJob;

  AttemptTimes(RunAttempt attempt, RunnerWaits waits) {
    this.attempt = attempt;
    this.run = attempt.run();
    this.finishedAt = run.status().equals("completed") ? end(attempt) : null;
    attempt.jobs().forEach(job -> addJob(job, waits.queuedAt(job), waits.startedAt(job)));
  }

  /** Returns when the attempt was completed; null while it runs. */
  @Nullable Instant finishedAt() {
    return finishedAt;
  }

  /** Returns how long the attempt has waited for runners so far; null if that is unknown. */
  @Nullable Long queuedSeconds() {
    if (finishedAt != null && lacksEndOfJob) {
      return run.queuedSeconds();
    }
    if (waiting.isEmpty()) {
      return run.queuedSeconds() == null && CiFacts.isGitLab(run)
          ? secondsUntilFirstJob()
          : run.queuedSeconds();
    }
    List<Interval> runningOrWaiting = new ArrayList<>(running);
    runningOrWaiting.addAll(waiting);
    return Interval.coveredSeconds(runningOrWaiting) - Interval.coveredSeconds(running);
  }

  /** Returns how long the attempt ran; null if it has not finished, or if that is unknown. */
  @Nullable Long runSeconds() {
    if (finishedAt == null) {
      return null;
    }
    if (run.runSeconds() != null && !hasChildThatEndedLater()) {
      return run.runSeconds();
    }
    // The time between a run's own timestamps includes its waits, so it is no substitute.
    boolean neverRan = List.of("skipped", "startup_failure").contains(run.conclusion());
    boolean lacksJobs =
        running.isEmpty() && attempt.jobs().stream().allMatch(job -> job.completedAt() == null);
    return !neverRan && (lacksJobs || lacksEndOfJob) ? null : Interval.coveredSeconds(running);
  }

  private void addJob(WorkflowJob job, @Nullable Instant queuedAt, @Nullable Instant startedAt) {
    Instant completedAt = job.completedAt();
    Instant leftQueueAt = startedAt == null ? completedAt : startedAt;
    if (queuedAt != null && leftQueueAt != null) {
      waiting.add(withinAttempt(queuedAt, leftQueueAt));
    }
    if (startedAt != null) {
      running.add(withinAttempt(startedAt, Objects.requireNonNullElse(completedAt, Instant.MAX)));
    }
    lacksEndOfJob |= completedAt == null && (queuedAt != null || startedAt != null);
  }

  private Interval withinAttempt(Instant start, Instant end) {
    return Interval.between(start, end).notBefore(run.startedAt().getEpochSecond());
  }

  private @Nullable Long secondsUntilFirstJob() {
    return running.stream()
        .map(interval -> interval.start() - run.startedAt().getEpochSecond())
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  /**
   * Returns whether a job of a child pipeline ended after the parent pipeline's last update. The
   * duration that GitLab reports is then too short, because it leaves out child pipelines that the
   * parent does not wait for.
   */
  private boolean hasChildThatEndedLater() {
    return attempt.jobs().stream()
        .filter(attempt::isInChildPipeline)
        .map(WorkflowJob::completedAt)
        .anyMatch(completedAt -> completedAt != null && completedAt.isAfter(run.updatedAt()));
  }

  /**
   * Returns when an attempt ended. The end of the last job is preferred, because a run's update
   * time can still change after the run has ended.
   */
  private static Instant end(RunAttempt attempt) {
    List<Instant> ends = new ArrayList<>(List.of(attempt.run().startedAt()));
    Instant updatedAt = attempt.run().updatedAt();
    if (attempt.jobs().isEmpty()) {
      ends.add(updatedAt);
    }
    attempt
        .jobs()
        .forEach(job -> ends.add(Objects.requireNonNullElse(job.completedAt(), updatedAt)));
    return Collections.max(ends);
  }
}
