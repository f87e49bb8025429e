package dev.hookline.facts.deployment;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.Changes;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * The first deployment of a service that contains a change.
 *
 * @param key the {@link Service#keyOf key} of the deployment
 * @param linkMethod "commit" if the deployment certainly contains the change; "time" if that rests
 *     on a guess, even if a later deployment certainly contains the change
 * @param isOld whether an unreported deployment probably brought the change earlier
 */
public record DeploymentLink(
    String service,
    Deployment deployment,
    String key,
    Rollout rollout,
    String linkMethod,
    boolean isOld) {

  /** The first known deployment may bring changes of this age, however often a team deploys. */
  private static final Duration MIN_USUAL_GAP = Duration.ofDays(7);

  private static final int ROLLOUTS_FOR_USUAL_GAP = 5;

  /** Lets the successes of a service, oldest first, claim the changes that they contain. */
  static Map<Change, DeploymentLink> claim(
      Service service,
      List<Rollout> rollouts,
      List<Rollouts.Success> successes,
      DeployedCommits commits) {
    Instant oldBefore = oldBefore(rollouts);
    Map<Change, DeploymentLink> links = new HashMap<>();
    BitSet seen = new BitSet();
    for (int i = 0; i < successes.size(); i++) {
      Map<Change, String> methods = new LinkedHashMap<>();
      commits.visitNew(
          i, seen, collect(service, "commit", methods), collect(service, "time", methods));
      Rollouts.Success success = successes.get(i);
      Rollout rollout = success.rollout();
      boolean isFirstRollout = rollout.equals(rollouts.get(0));
      methods.forEach(
          (change, method) -> {
            boolean isOld = isFirstRollout && change.mergedAt().isBefore(oldBefore);
            DeploymentLink link =
                new DeploymentLink(
                    service.name(), success.deployment(), success.key(), rollout, method, isOld);
            boolean isFirstLink = links.putIfAbsent(change, link) == null;
            if (isFirstLink && !isOld && change.whyNot() == null && !change.isOnlyRevert()) {
              rollout.changes().add(change);
            }
          });
    }
    return links;
  }

  /** Returns when the deployment succeeded. */
  public Instant at() {
    return deployment.liveAt();
  }

  /** Returns a visitor of commits that notes a link method for the changes that they deliver. */
  private static IntConsumer collect(Service service, String method, Map<Change, String> methods) {
    Changes changes = service.changes();
    IntConsumer addChange =
        changeIndex -> {
          if (service.covers(changeIndex)) {
            methods.putIfAbsent(changes.all().get(changeIndex), method);
          }
        };
    return commitIndex -> changes.visitDeliveredBy(commitIndex, addChange);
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
