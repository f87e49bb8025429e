package dev.hookline.facts.deployment;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.graph.Timeline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One commit of a service going live in one or more production environments. The metrics count a
 * rollout once, however many deployments it has.
 */
public final class Rollout {
  private final Deployment first;
  private final List<String> environments = new ArrayList<>(1);
  private List<Change> changes = List.of();
  private List<Change> linked = List.of();
  private boolean isRollback;
  private Instant rolledBackAt = Instant.MAX;
  private Instant failedAt = Instant.MAX;

  Rollout(Deployment first) {
    this.first = first;
  }

  /** Returns the first successful deployment of this rollout. */
  public Deployment first() {
    return first;
  }

  /** Returns when the first deployment of this rollout succeeded. */
  public Instant at() {
    return first.liveAt();
  }

  /**
   * Returns the changes that this rollout was the first to ship and that count for the metrics. See
   * {@link #linked} for those that do not count.
   */
  public List<Change> changes() {
    return changes;
  }

  /**
   * Returns {@link #changes} plus the shipped changes that the metrics leave out: promotions,
   * backports, and direct commits that revert a pull request.
   */
  public List<Change> linked() {
    return linked;
  }

  /** Returns whether this rollout restored an older commit. */
  public boolean isRollback() {
    return isRollback;
  }

  /** Returns when a rollback first replaced this rollout; {@link Instant#MAX} if none did. */
  public Instant rolledBackAt() {
    return rolledBackAt;
  }

  /**
   * Returns when a deployment of this rollout first reported a failure after it had succeeded;
   * {@link Instant#MAX} if none did.
   */
  public Instant failedAt() {
    return failedAt;
  }

  boolean hasReached(String environment) {
    return environments.contains(environment);
  }

  void add(Deployment deployment) {
    if (!hasReached(deployment.environmentKey())) {
      environments.add(deployment.environmentKey());
    }
    for (Instant failure : deployment.progress().failures()) {
      // If the success and the failure have the same timestamp, the final state shows which came
      // last.
      if (failure.isAfter(deployment.liveAt())
          || (failure.equals(deployment.liveAt())
              && !deployment.progress().state().equals("success"))) {
        failedAt = Timeline.min(failedAt, failure);
      }
    }
  }

  /**
   * Adds shipped changes. It creates new lists, so lists that were returned earlier stay unchanged.
   */
  void addChanges(List<Change> more, Predicate<Change> counts) {
    if (!more.isEmpty()) {
      linked = List.copyOf(Stream.concat(linked.stream(), more.stream()).toList());
      changes = linked.stream().allMatch(counts) ? linked : linked.stream().filter(counts).toList();
    }
  }

  void rollBack(Rollout replaced, Instant at) {
    isRollback = true;
    replaced.rolledBackAt = Timeline.min(replaced.rolledBackAt, at);
  }
}
