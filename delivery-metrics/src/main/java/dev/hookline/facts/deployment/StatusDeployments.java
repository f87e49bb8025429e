package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.facts.incremental.Index;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.DeploymentStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Implements the {@code by: deployment_status} rule, which builds each deployment from the statuses
 * that the provider reports for it.
 */
final class StatusDeployments {
  private static final Set<String> FAILURES = Set.of("failure", "error");

  /** The deployment state which means only that a newer deployment has replaced this one. */
  private static final String INACTIVE = "inactive";

  private static final Comparator<DeploymentStatus> STATUS_ORDER =
      Comparator.comparing(DeploymentStatus::at)
          .thenComparingLong(DeploymentStatus::id)
          .thenComparing(DeploymentStatus::state);

  private final History history;
  private final Catalog.Rule rule;
  private final EnvironmentClassifier environments;
  private final PullRequestRuns pullRequestRuns;
  private final HelperJobs helperJobs;

  private StatusDeployments(
      History history,
      Catalog.Rule rule,
      EnvironmentClassifier environments,
      Patterns deployingJobs) {
    this.history = history;
    this.rule = rule;
    this.environments = environments;
    this.pullRequestRuns = new PullRequestRuns(history);
    this.helperJobs =
        new HelperJobs(deployingJobs, history.repository().relation(DeploymentStatus.class));
  }

  /**
   * Returns a supplier of the deployments that the repository's deployment statuses currently
   * describe, sorted by {@link Deployment#ORDER}.
   */
  static Supplier<List<Deployment>> find(
      History history,
      Catalog.Rule rule,
      EnvironmentClassifier environments,
      Patterns deployingJobs) {
    StatusDeployments finder = new StatusDeployments(history, rule, environments, deployingJobs);
    Relation<DeploymentStatus> statuses = history.repository().relation(DeploymentStatus.class);
    Index<String, DeploymentStatus> byId =
        statuses.index(DeploymentStatus::deploymentId, STATUS_ORDER);
    return statuses
        .derive(
            status ->
                byId.isFirst(status.deploymentId(), status)
                    ? List.of(finder.deployment(byId.get(status.deploymentId())))
                    : List.<Deployment>of())
        .sorted(Deployment.ORDER);
  }

  private Deployment deployment(List<DeploymentStatus> statuses) {
    DeploymentStatus last = statuses.get(statuses.size() - 1);
    String sha = history.graph().expand(last.sha());
    String environment = last.environment().isEmpty() ? rule.environment() : last.environment();
    Instant createdAt = Instant.MAX;
    boolean isMarkedProduction = false;
    boolean isMarkedNonProduction = false;
    boolean isByHelper = false;
    for (DeploymentStatus status : statuses) {
      createdAt = Timeline.min(createdAt, status.deploymentCreatedAt());
      isMarkedProduction |= status.isMarkedProduction();
      isMarkedNonProduction |= status.isMarkedNonProduction();
      isByHelper |= helperJobs.isByHelper(status);
    }
    ProductionStatus production =
        environments.decide(environment, isMarkedProduction, isMarkedNonProduction);
    return new Deployment(
        history.repository().source(),
        "deployment_status",
        last.deploymentId(),
        environment,
        production
            .unless(pullRequestRuns.startedBeforeMerge(sha, statuses), "before the merge")
            .unless(isByHelper, "job does not deploy"),
        new Deployment.Code(sha, last.ref(), "", last.payloadHashes()),
        createdAt,
        progress(statuses, createdAt),
        last.url(),
        "deployment:" + last.deploymentId());
  }

  private static Deployment.Progress progress(List<DeploymentStatus> statuses, Instant createdAt) {
    // After 90 days, GitHub keeps only the last status. Only successful deployments become
    // inactive, so this one must have succeeded.
    if (statuses.stream().allMatch(status -> status.state().equals(INACTIVE))) {
      return Deployment.Progress.success(createdAt);
    }
    String lastState = "";
    List<Instant> successes = new ArrayList<>();
    List<Instant> failures = new ArrayList<>();
    for (DeploymentStatus status : statuses) {
      if (!status.state().equals(INACTIVE)) {
        lastState = status.state();
      }
      if (status.state().equals("success")) {
        successes.add(status.at());
      } else if (FAILURES.contains(status.state())) {
        failures.add(status.at());
      }
    }
    return new Deployment.Progress(lastState, List.copyOf(successes), List.copyOf(failures));
  }
}
