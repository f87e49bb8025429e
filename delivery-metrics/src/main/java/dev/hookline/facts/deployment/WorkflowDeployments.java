package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.ci.RunTree;
import dev.hookline.facts.graph.RepositoryObjects;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements the {@code by: workflow} rule, under which each successful attempt of a workflow run
 * is a deployment. A run without a successful attempt yields one unsuccessful deployment, for its
 * last attempt. If the rule names a job, the result of that job decides whether an attempt
 * succeeded. Runs for pull requests are ignored.
 *
 * <p>The jobs of a GitLab child pipeline count as jobs of its parent. A child pipeline is a
 * deployment of its own only if the rule names the child but none of its ancestors.
 */
final class WorkflowDeployments {
  private record AttemptId(long runId, long number) {}

  private final RepositoryObjects repository;
  private final Catalog.Rule rule;
  private final ProductionStatus production;
  private final RunTree tree;
  private final Map<AttemptId, WorkflowJob> deployingJobs = new HashMap<>();

  WorkflowDeployments(
      RepositoryObjects repository, Catalog.Rule rule, ProductionStatus production) {
    this.repository = repository;
    this.rule = rule;
    this.production = production;
    this.tree = new RunTree(repository.all(WorkflowRun.class).toList());
    // If an attempt has several jobs of that name, a successful job wins, and then the newest.
    repository
        .all(WorkflowJob.class)
        .filter(job -> job.name().equals(rule.job()))
        .sorted(
            Comparator.comparing((WorkflowJob job) -> job.conclusion().equals("success"))
                .thenComparingLong(WorkflowJob::id))
        .forEach(this::addDeployingJob);
  }

  private void addDeployingJob(WorkflowJob job) {
    deployingJobs.put(new AttemptId(job.runId(), job.attempt()), job);
    for (WorkflowRun ancestor : tree.ancestorsOf(job.runId())) {
      deployingJobs.put(new AttemptId(ancestor.runId(), ancestor.attempt()), job);
    }
  }

  Stream<Deployment> find() {
    return repository
        .all(WorkflowRun.class)
        .filter(run -> isNamedByRule(run) && !isForPullRequest(run))
        .filter(
            run ->
                tree.ancestorsOf(run.runId()).stream()
                    .noneMatch(ancestor -> isNamedByRule(ancestor) || isForPullRequest(ancestor)))
        .filter(run -> rule.branch().isEmpty() || rule.branch().equals(run.branch()))
        .sorted(Comparator.comparingLong(WorkflowRun::attempt))
        .collect(Collectors.groupingBy(WorkflowRun::runId))
        .values()
        .stream()
        .flatMap(attempts -> deploymentsOfRun(attempts).stream());
  }

  private boolean isNamedByRule(WorkflowRun run) {
    return run.workflow().equals(rule.name());
  }

  private static boolean isForPullRequest(WorkflowRun run) {
    return run.event().startsWith("pull_request");
  }

  private List<Deployment> deploymentsOfRun(List<WorkflowRun> attempts) {
    List<Deployment> deployments = new ArrayList<>();
    Set<Instant> successes = new HashSet<>();
    for (WorkflowRun attempt : attempts) {
      // A re-run lists the jobs that it did not repeat with their old times.
      boolean isNewSuccess = successes.addAll(progress(attempt).successes());
      if (isNewSuccess) {
        deployments.add(deployment(attempt, /* isFirst= */ deployments.isEmpty()));
      }
    }
    if (deployments.isEmpty()) {
      deployments.add(deployment(attempts.get(attempts.size() - 1), /* isFirst= */ true));
    }
    return deployments;
  }

  private Deployment deployment(WorkflowRun run, boolean isFirst) {
    String attemptId = run.runId() + "/" + (isFirst ? 1 : run.attempt());
    return new Deployment(
        repository.source(),
        "workflow",
        isFirst ? Long.toString(run.runId()) : attemptId,
        rule.environment(),
        production,
        Deployment.Code.of(run.sha(), run.branch()),
        run.startedAt(),
        progress(run),
        run.url(),
        "workflow_run:" + attemptId);
  }

  private Deployment.Progress progress(WorkflowRun run) {
    String runState = state(run.status(), run.conclusion());
    if (rule.job().isEmpty()) {
      return progress(runState, run.updatedAt());
    }
    WorkflowJob job = deployingJobs.get(new AttemptId(run.runId(), run.attempt()));
    if (job == null) {
      // The run may have succeeded without the job.
      return progress(runState.equals("success") ? "" : runState, run.updatedAt());
    }
    return progress(
        state(job.status(), job.conclusion()),
        Objects.requireNonNullElse(job.completedAt(), run.updatedAt()));
  }

  private static Deployment.Progress progress(String state, Instant end) {
    return state.equals("success")
        ? Deployment.Progress.success(end)
        : new Deployment.Progress(state, List.of(), List.of());
  }

  private static String state(String status, String conclusion) {
    return status.equals("completed") ? conclusion : status;
  }
}
