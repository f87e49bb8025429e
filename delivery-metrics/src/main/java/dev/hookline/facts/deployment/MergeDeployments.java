package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.model.Commit;
import java.util.stream.Stream;

/**
 * Implements the {@code by: merge} rule, under which each pull request merged into the deployed
 * branch is a deployment.
 */
final class MergeDeployments {
  private final History history;
  private final Catalog.Rule rule;
  private final ProductionStatus production;

  MergeDeployments(History history, Catalog.Rule rule, ProductionStatus production) {
    this.history = history;
    this.rule = rule;
    this.production = production;
  }

  Stream<Deployment> find() {
    return history.requests().byNumber().stream()
        .filter(request -> request.mergedAt() != null && wentIntoDeployedBranch(request))
        .map(this::deployment);
  }

  private boolean wentIntoDeployedBranch(PullRequestHistory request) {
    String base = request.latest().baseRef();
    if (!rule.branch().isEmpty()) {
      return base.equals(rule.branch());
    }
    // The default branch may have been renamed since.
    Commit commit = history.log().commit(request.sha());
    return base.equals(history.defaultBranch())
        || (commit != null && commit.onDefaultBranch() && commit.branch().equals(base));
  }

  private Deployment deployment(PullRequestHistory request) {
    return new Deployment(
        history.repository().source(),
        "merge",
        Long.toString(request.latest().number()),
        rule.environment(),
        production,
        Deployment.Code.of(request.sha(), request.latest().baseRef()),
        request.end(),
        Deployment.Progress.success(request.end()),
        request.latest().url(),
        "pull_request:" + request.latest().id());
  }
}
