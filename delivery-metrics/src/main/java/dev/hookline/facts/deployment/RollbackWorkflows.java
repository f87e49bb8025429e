package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.facts.graph.CommitGraph;
import dev.hookline.facts.graph.History;
import dev.hookline.model.DeploymentStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Set;

/**
 * Corrects the commit of deployments made by rollback workflows, by assuming that they restore the
 * previously live commit.
 *
 * <p>Such a workflow runs on the default branch and takes its target as an input, so GitHub reports
 * the branch's tip as deployed. Without the correction, the rollback would appear to ship all
 * undeployed changes of that branch, and would not mark any rollout as failed.
 */
final class RollbackWorkflows {
  private final Patterns workflows;
  private final History history;
  private final Map<String, Boolean> isRollbackByName = new HashMap<>();
  private final Set<String> rollbackEntityIds = new HashSet<>();

  RollbackWorkflows(Patterns workflows, History history) {
    this.workflows = workflows;
    this.history = history;
    history
        .repository()
        .all(DeploymentStatus.class)
        .filter(status -> rollsBack(status.workflow()))
        .forEach(status -> rollbackEntityIds.add("deployment:" + status.deploymentId()));
  }

  /** Remembers a deployment as a rollback if the rule that found it names a rollback workflow. */
  void add(Catalog.Rule rule, Deployment deployment) {
    if (rule.by() == Catalog.By.WORKFLOW && rollsBack(rule.name())) {
      rollbackEntityIds.add(deployment.entityId());
    }
  }

  /**
   * Replaces the commit of each rollback with the commit that it restored. The list must be sorted
   * by {@link Deployment#ORDER}, and is modified in place.
   */
  void restoreCommits(List<Deployment> deployments) {
    if (rollbackEntityIds.isEmpty()) {
      return;
    }
    Map<String, LiveCommits> byEnvironment = new HashMap<>();
    for (ListIterator<Deployment> iterator = deployments.listIterator(); iterator.hasNext(); ) {
      Deployment deployment = iterator.next();
      if (!deployment.isLive()) {
        continue;
      }
      LiveCommits live =
          byEnvironment.computeIfAbsent(deployment.environmentKey(), unused -> new LiveCommits());
      String sha = deployment.code().sha();
      if (rollbackEntityIds.contains(deployment.entityId())) {
        String restoredSha = live.rollBack(sha, history.graph());
        iterator.set(deployment.withCode(deployment.source(), restoredSha, live.isGuess));
      } else {
        live.deploy(sha);
      }
    }
  }

  private boolean rollsBack(String workflow) {
    return !workflow.isEmpty() && isRollbackByName.computeIfAbsent(workflow, workflows::matches);
  }

  /** The commits that went live in one environment and were not rolled back, oldest first. */
  private static final class LiveCommits {
    private final List<String> commits = new ArrayList<>();
    private final Set<String> known = new HashSet<>();
    private boolean isRolledBack;

    /** Whether the commit that the last rollback restored is only assumed. */
    private boolean isGuess;

    void deploy(String sha) {
      if (known.add(sha)) {
        commits.add(sha);
      }
      while (!current().equals(sha)) {
        removeCurrent();
      }
      isRolledBack = false;
    }

    /**
     * Applies a rollback and returns the restored commit. Consecutive rollbacks are assumed to be
     * jobs or runs of a single rollback, so together they go back only one step, unless they report
     * an older commit.
     */
    String rollBack(String reportedSha, CommitGraph graph) {
      if (commits.isEmpty() || isOlder(reportedSha, graph)) {
        isGuess = commits.isEmpty();
        deploy(reportedSha);
      } else if (!isRolledBack) {
        isGuess = true;
        if (commits.size() > 1) {
          removeCurrent();
        }
      }
      isRolledBack = true;
      return current();
    }

    /**
     * Returns whether the commit that a rollback reports is older than the live commit. If so, it
     * is really the restored commit, for example because the workflow was started on the tag of an
     * older release.
     */
    private boolean isOlder(String sha, CommitGraph graph) {
      return !sha.equals(current()) && (known.contains(sha) || graph.contains(current(), sha));
    }

    private void removeCurrent() {
      known.remove(commits.remove(commits.size() - 1));
    }

    private String current() {
      return commits.get(commits.size() - 1);
    }
  }
}
