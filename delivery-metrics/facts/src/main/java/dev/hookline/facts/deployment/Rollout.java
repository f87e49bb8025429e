package dev.hookline.facts.deployment;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.graph.Timeline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One commit of a service going live, in one or several environments. It counts once. */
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

  /** Returns its first success. */
  public Deployment first() {
    return first;
  }

  /** Returns the time of its first success. */
  public Instant at() {
    return first.liveAt();
  }

  /** Returns the changes that it brought to its service, without promotions and backports. */
  public List<Change> changes() {
    return changes;
  }

  /** Returns {@link #changes}, and the promotions, backports and mere reverts that it brought. */
  public List<Change> linked() {
    return linked;
  }

  /** Returns whether it brought back an older commit. */
  public boolean isRollback() {
    return isRollback;
  }

  /** Returns when a rollback replaced it first; {@link Instant#MAX} if none did. */
  public Instant rolledBackAt() {
    return rolledBackAt;
  }

  /** Returns its first failure status after a success; {@link Instant#MAX} if there is none. */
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
      // Within one second, only the last state tells the order.
      if (failure.isAfter(deployment.liveAt())
          || (failure.equals(deployment.liveAt())
              && !deployment.progress().state().equals("success"))) {
        failedAt = Timeline.min(failedAt, failure);
      }
    }
  }

  /** Replaces the lists of changes, so that a caller can keep an earlier list. */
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
