package dev.hookline.facts.deployment;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.Changes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;

/** Lets the successes of a service, oldest first, claim the changes that they contain. */
final class Linker {
  /** The number of first rollouts whose gaps tell how often a service is deployed. */
  static final int ROLLOUTS_FOR_USUAL_GAP = 5;

  /** The first known deployment may bring changes of this age, however often a team deploys. */
  private static final Duration MIN_USUAL_GAP = Duration.ofDays(7);

  final Map<Change, DeploymentLink> links = new HashMap<>();

  /** The indexes of the changes that have a link. */
  final BitSet linked = new BitSet();

  /** The indexes of all changes that were met, also those of other services. */
  final BitSet met = new BitSet();

  /** The branches that the linked changes went into. */
  final Set<String> branches = new HashSet<>();

  private final BitSet seenCommits = new BitSet();
  private final List<Change> brought = new ArrayList<>();
  private int claimed;

  /** Goes on with the successes that have not claimed yet. */
  void claim(Rollouts rollouts, DeployedCommits commits) {
    Service service = rollouts.service();
    Instant oldBefore = oldBefore(rollouts.all());
    for (; claimed < rollouts.successes().size(); claimed++) {
      Rollouts.Success success = rollouts.successes().get(claimed);
      boolean isFirstRollout = success.rollout().equals(rollouts.all().get(0));
      Instant from = isFirstRollout ? oldBefore : Instant.MIN;
      commits.visitNew(
          claimed,
          seenCommits,
          visitor(service, success, "commit", from),
          visitor(service, success, "time", from));
      success
          .rollout()
          .addChanges(
              brought,
              change -> service.changes().whyNot(change) == null && !change.isOnlyRevert());
      brought.clear();
    }
  }

  /**
   * Returns a visitor of commits that links the changes which they deliver, unless they have a
   * link.
   */
  private IntConsumer visitor(
      Service service, Rollouts.Success success, String method, Instant oldBefore) {
    Changes changes = service.changes();
    IntConsumer link =
        index -> {
          met.set(index);
          if (service.covers(index) && !linked.get(index)) {
            Change change = changes.get(index);
            boolean isOld = change.mergedAt().isBefore(oldBefore);
            linked.set(index);
            // A clone names only its default branch. Its other commits may be abandoned.
            if (!change.base().isEmpty()) {
              branches.add(change.base());
            }
            links.put(
                change,
                new DeploymentLink(
                    service.name(),
                    success.deployment(),
                    success.key(),
                    success.rollout(),
                    method,
                    isOld));
            if (!isOld) {
              brought.add(change);
            }
          }
        };
    return commit -> changes.visitDeliveredBy(commit, link);
  }

  /** Returns the earliest merge time of a change that counts for the first known rollout. */
  private static Instant oldBefore(List<Rollout> rollouts) {
    Duration usualGap = MIN_USUAL_GAP;
    for (int i = 1; i < Math.min(rollouts.size(), ROLLOUTS_FOR_USUAL_GAP); i++) {
      Duration gap = Duration.between(rollouts.get(i - 1).at(), rollouts.get(i).at());
      usualGap = gap.compareTo(usualGap) > 0 ? gap : usualGap;
    }
    return rollouts.isEmpty() ? Instant.MIN : rollouts.get(0).at().minus(usualGap);
  }
}
