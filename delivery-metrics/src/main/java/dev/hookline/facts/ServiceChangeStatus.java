package dev.hookline.facts;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.Revert;
import dev.hookline.facts.deployment.DeploymentLink;
import dev.hookline.facts.deployment.RolloutHistory;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.failure.OutcomeEvaluator;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of which changes one service has deployed, is running, or has yet to deploy. Each bit
 * set holds {@link Change#index change indexes}.
 *
 * @param linked the changes that the service has deployed
 * @param pending the changes that were merged into a branch that the service deploys, but are not
 *     deployed yet
 * @param live the changes that are running in production, except those whose revert is running too
 * @param certain the changes that are known for certain to be in a running deployment, without
 *     relying on a guess
 * @param failed the changes whose first deployment failed
 */
record ServiceChangeStatus(
    RolloutHistory rollouts,
    Service service,
    BitSet linked,
    BitSet pending,
    BitSet live,
    BitSet certain,
    BitSet failed) {

  /**
   * Computes which changes a service has deployed, is running, or has yet to deploy. The reverts
   * must be sorted oldest first.
   */
  static ServiceChangeStatus of(
      RolloutHistory rollouts, OutcomeEvaluator outcomes, List<Revert> reverts) {
    Service service = rollouts.service();
    BitSet linked = rollouts.linked();
    BitSet pending = new BitSet();
    if (!rollouts.all().isEmpty()) {
      BitSet waiting = service.covered();
      waiting.andNot(linked);
      waiting.stream()
          .filter(index -> rollouts.ships(service.changes().get(index).base()))
          .forEach(pending::set);
    }
    BitSet live = rollouts.linked();
    live.and(rollouts.liveChanges().all());
    Revert.inEffect(reverts, change -> live.get(change.index()))
        .keySet()
        .forEach(original -> live.clear(original.index()));
    BitSet certain = rollouts.linked();
    certain.and(rollouts.liveChanges().certain());
    BitSet failed = new BitSet();
    outcomes
        .failed()
        .forEach(rollout -> rollout.linked().forEach(change -> failed.set(change.index())));
    return new ServiceChangeStatus(rollouts, service, linked, pending, live, certain, failed);
  }

  /** Returns this service's first deployment of a change; null if there is none. */
  @Nullable DeploymentLink linkOf(Change change) {
    return linked.get(change.index()) ? rollouts.links().get(change) : null;
  }

  /**
   * Adds to {@code differences} the index of each change whose status or first deployment differs
   * from an earlier snapshot of the same service.
   */
  void addDifferences(ServiceChangeStatus earlier, BitSet differences) {
    for (int i = 0; i < sets().size(); i++) {
      BitSet different = (BitSet) sets().get(i).clone();
      different.xor(earlier.sets().get(i));
      differences.or(different);
    }
    // If the history is the same instance, it was only appended to, so its existing links are
    // unchanged.
    if (!rollouts.equals(earlier.rollouts)) {
      rollouts
          .links()
          .forEach(
              (change, link) -> {
                if (!link.equalsIgnoringRollout(earlier.linkOf(change))) {
                  differences.set(change.index());
                }
              });
    }
  }

  private List<BitSet> sets() {
    return List.of(linked, pending, live, certain, failed);
  }
}
