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
 * A rollback workflow is assumed to restore the commit that was live before the current commit.
 *
 * <p>Such a workflow starts on the default branch, and takes its target as an input. GitHub reports
 * the tip of the branch as deployed. The rollback would ship waiting changes, and fail nothing.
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

  /** Notes a deployment that a rule found. */
  void add(Catalog.Rule rule, Deployment deployment) {
    if (rule.by() == Catalog.By.WORKFLOW && rollsBack(rule.name())) {
      rollbackEntityIds.add(deployment.entityId());
    }
  }

  /** Gives each rollback the commit that it restored. The deployments must be in order. */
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

    /** Returns the restored commit. Further jobs and runs of a rollback restore the same commit. */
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

    /** A run that starts on the tag of an older release reports the right commit. */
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
