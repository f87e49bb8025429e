package dev.hookline.facts;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.Revert;
import dev.hookline.facts.deployment.DeploymentLink;
import dev.hookline.facts.deployment.Rollouts;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.failure.Outcomes;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one service has done with the changes of its repository, at one update. Each set holds the
 * indexes of changes.
 *
 * @param linked the changes that it has deployed
 * @param pending the changes that it has not deployed, although they went into a branch that it
 *     ships
 * @param live the changes that it runs, and whose revert it does not run
 * @param certain the changes that its current deployments contain without a guess
 * @param failed the changes whose first deployment failed
 */
record Shipments(
    Rollouts rollouts,
    Service service,
    BitSet linked,
    BitSet pending,
    BitSet live,
    BitSet certain,
    BitSet failed) {

  /** Takes the reverts of the repository, oldest first. */
  static Shipments of(Rollouts rollouts, Outcomes outcomes, List<Revert> reverts) {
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
    return new Shipments(rollouts, service, linked, pending, live, certain, failed);
  }

  /** Returns the first deployment of a change, or null. */
  @Nullable DeploymentLink linkOf(Change change) {
    return linked.get(change.index()) ? rollouts.links().get(change) : null;
  }

  /**
   * Adds the indexes of the changes that the same service treated differently at an earlier update.
   */
  void addDifferences(Shipments earlier, BitSet differences) {
    for (int i = 0; i < sets().size(); i++) {
      BitSet different = (BitSet) sets().get(i).clone();
      different.xor(earlier.sets().get(i));
      differences.or(different);
    }
    // Rollouts that were only extended have kept their links.
    if (!rollouts.equals(earlier.rollouts)) {
      rollouts
          .links()
          .forEach(
              (change, link) -> {
                if (!link.showsAs(earlier.linkOf(change))) {
                  differences.set(change.index());
                }
              });
    }
  }

  private List<BitSet> sets() {
    return List.of(linked, pending, live, certain, failed);
  }
}
