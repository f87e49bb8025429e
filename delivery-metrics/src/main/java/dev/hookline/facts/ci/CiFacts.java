package dev.hookline.facts.ci;

import dev.hookline.facts.row.Fact;
import dev.hookline.facts.row.WorkflowJobFact;
import dev.hookline.facts.row.WorkflowRunFact;
import dev.hookline.model.ModelObject;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import dev.hookline.model.WorkflowTransition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the fact rows for the CI runs of one repository: one for each attempt of a run, and one
 * for each job.
 */
public final class CiFacts {
  private final String repoName;
  private final RunnerWaits waits;
  private final FlakyJobs flakyJobs;

  private CiFacts(String repoName, RunnerWaits waits, FlakyJobs flakyJobs) {
    this.repoName = repoName;
    this.waits = waits;
    this.flakyJobs = flakyJobs;
  }

  /**
   * Returns a {@link WorkflowRunFact} for each attempt of a run, sorted by run and attempt. Each is
   * followed by its {@link WorkflowJobFact}s, sorted by id. A job has no row if it was skipped, is
   * still waiting to start, or belongs to an unknown run.
   *
   * @param repoName the repository's newest name; empty if it is not known
   */
  public static List<Fact> compute(
      String repoName,
      Collection<WorkflowRun> runs,
      Collection<WorkflowJob> jobs,
      Collection<WorkflowTransition> transitions) {
    List<RunAttempt> attempts = attempts(runs, jobs, transitions);
    CiFacts facts = new CiFacts(repoName, new RunnerWaits(transitions), new FlakyJobs(attempts));
    List<Fact> rows = new ArrayList<>();
    for (RunAttempt attempt : attempts) {
      rows.add(facts.runRow(attempt));
      for (WorkflowJob job : attempt.jobs()) {
        if (job.startedAt() != null || job.completedAt() != null) {
          rows.add(facts.jobRow(attempt.run(), job));
        }
      }
    }
    return rows;
  }

  static boolean isGitLab(ModelObject object) {
    return object.origin().source().equals("gitlab");
  }

  private static List<RunAttempt> attempts(
      Collection<WorkflowRun> runs,
      Collection<WorkflowJob> jobs,
      Collection<WorkflowTransition> transitions) {
    RunTree tree = new RunTree(runs);
    Map<Long, List<WorkflowJob>> jobsByRun =
        jobs.stream()
            .sorted(Comparator.comparingLong(WorkflowJob::id))
            .collect(Collectors.groupingBy(job -> tree.rootOf(job.runId())));
    Map<Long, List<WorkflowTransition>> failuresByRun =
        transitions.stream()
            .filter(transition -> transition.jobId() == 0)
            .collect(Collectors.groupingBy(WorkflowTransition::runId));
    List<WorkflowRun> roots =
        runs.stream()
            .filter(run -> tree.rootOf(run.runId()) == run.runId())
            .sorted(
                Comparator.comparingLong(WorkflowRun::runId)
                    .thenComparingLong(WorkflowRun::attempt))
            .toList();
    List<RunAttempt> attempts = new ArrayList<>();
    for (WorkflowRun run : roots) {
      RunAttempt attempt = RunAttempt.of(run, jobsByRun.getOrDefault(run.runId(), List.of()));
      attempts.addAll(
          PipelineRetries.split(attempt, failuresByRun.getOrDefault(run.runId(), List.of())));
    }
    return attempts;
  }

  private WorkflowRunFact runRow(RunAttempt attempt) {
    WorkflowRun run = attempt.run();
    AttemptTimes times = new AttemptTimes(attempt, waits);
    return new WorkflowRunFact(
        run.origin().org(),
        run.origin().source(),
        run.repoId(),
        repoName,
        run.runId(),
        run.attempt(),
        run.workflow(),
        run.workflowId(),
        run.event(),
        run.branch(),
        run.conclusion().isEmpty() ? null : run.conclusion(),
        run.startedAt(),
        times.finishedAt(),
        times.queuedSeconds(),
        times.runSeconds(),
        run.url(),
        run.sha());
  }

  private WorkflowJobFact jobRow(WorkflowRun run, WorkflowJob job) {
    Instant startedAt = waits.startedAt(job);
    Instant leftQueueAt = startedAt == null ? job.completedAt() : startedAt;
    return new WorkflowJobFact(
        run.origin().org(),
        run.origin().source(),
        run.repoId(),
        repoName,
        run.runId(),
        run.attempt(),
        run.workflow(),
        job.id(),
        job.name(),
        job.conclusion().isEmpty() ? null : job.conclusion(),
        startedAt,
        job.completedAt(),
        secondsBetween(waits.queuedAt(job), leftQueueAt),
        secondsBetween(startedAt, job.completedAt()),
        flakyJobs.isFlaky(run, job),
        jobUrl(run, job));
  }

  /**
   * Returns the URL of a job's page; empty if it cannot be derived from the run's URL. Gitea's URLs
   * do not contain ids, so a Gitea job gets the URL of its run.
   */
  private static String jobUrl(WorkflowRun run, WorkflowJob job) {
    if (run.origin().source().equals("gitea")) {
      return run.url();
    }
    int runPath = run.url().lastIndexOf(isGitLab(run) ? "/-/pipelines/" : "/actions/runs/");
    if (runPath < 0) {
      return "";
    }
    String jobPath = isGitLab(run) ? "/-/jobs/" : "/actions/runs/" + run.runId() + "/job/";
    return run.url().substring(0, runPath) + jobPath + job.id();
  }

  private static @Nullable Long secondsBetween(@Nullable Instant start, @Nullable Instant end) {
    return start == null || end == null ? null : Interval.between(start, end).seconds();
  }
}
