package dev.hookline.facts.deployment;

import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.model.Commit;
import dev.hookline.model.DeploymentStatus;
import java.time.Instant;
import java.util.List;

/**
 * Detects deployments made by a pull request's CI run before the merge, which do not count as
 * production.
 *
 * <p>For example, a job that runs {@code terraform plan} names the production environment to read
 * its secrets. The provider then reports a deployment of the branch, although nothing went live.
 */
final class PullRequestRuns {
  private final History history;

  PullRequestRuns(History history) {
    this.history = history;
  }

  /**
   * Returns whether a deployment was made by a pull request's CI run that started before any known
   * merge of the commit.
   */
  boolean startedBeforeMerge(String sha, List<DeploymentStatus> statuses) {
    for (DeploymentStatus status : statuses) {
      Instant runAt = status.pullRequestRunAt();
      if (runAt != null && !wasMerged(sha, runAt)) {
        return true;
      }
    }
    return false;
  }

  private boolean wasMerged(String sha, Instant at) {
    List<PullRequestHistory> requests = history.requests().withCommit(sha);
    // An open pull request takes precedence, because a promotion's head is also the merge commit of
    // an earlier pull request.
    if (requests.stream().anyMatch(request -> isOpen(request, at))) {
      return false;
    }
    // If the event of the merge was lost, the push still shows it.
    Commit commit = history.log().commit(sha);
    return requests.stream().anyMatch(request -> isMerged(request, at))
        || (commit != null && commit.onDefaultBranch() && !commit.pushedAt().isAfter(at));
  }

  private static boolean isOpen(PullRequestHistory request, Instant at) {
    return !request.latest().createdAt().isAfter(at) && request.end().isAfter(at);
  }

  private static boolean isMerged(PullRequestHistory request, Instant at) {
    return request.mergedAt() != null && !request.end().isAfter(at);
  }
}
