package dev.hookline.facts.deployment;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.ChangeRegistry;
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

/** Links each change to the first successful deployment of a service that contains it. */
final class ChangeLinker {
  /** The number of initial rollouts that are used to estimate how often a service is deployed. */
  static final int ROLLOUTS_FOR_USUAL_GAP = 5;

  /**
   * The lower bound for the estimated time between two rollouts. A change that was merged at most
   * this long before the first known rollout is never assumed to have shipped earlier.
   */
  private static final Duration MIN_USUAL_GAP = Duration.ofDays(7);

  final Map<Change, DeploymentLink> links = new HashMap<>();

  /** The {@link Change#index indexes} of the changes that are linked to a deployment. */
  final BitSet linked = new BitSet();

  /**
   * The {@link Change#index indexes} of all changes found in deployed commits, including those of
   * other services.
   */
  final BitSet met = new BitSet();

  /** The branches that the deployed changes were merged into. */
  final Set<String> branches = new HashSet<>();

  private final BitSet seenCommits = new BitSet();
  private final List<Change> brought = new ArrayList<>();
  private int claimed;

  /**
   * Links each new successful deployment to the changes that it delivered first. Each call resumes
   * where the previous call stopped.
   */
  void claim(RolloutHistory rollouts, DeployedCommits commits) {
    Service service = rollouts.service();
    Instant oldBefore = oldBefore(rollouts.all());
    for (; claimed < rollouts.successes().size(); claimed++) {
      RolloutHistory.Success success = rollouts.successes().get(claimed);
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
              change ->
                  service.changes().whyNot(change) == null && !change.isDirectRevertOfRequest());
      brought.clear();
    }
  }

  /**
   * Returns a commit visitor that links the changes delivered by each commit to the given
   * deployment. It skips changes of other services, and changes that are already linked.
   */
  private IntConsumer visitor(
      Service service, RolloutHistory.Success success, String method, Instant oldBefore) {
    ChangeRegistry changes = service.changes();
    IntConsumer link =
        index -> {
          met.set(index);
          if (service.covers(index) && !linked.get(index)) {
            Change change = changes.get(index);
            boolean isOld = change.mergedAt().isBefore(oldBefore);
            linked.set(index);
            // In a clone, only commits on the default branch have a branch name. The others may be
            // abandoned, so they do not mark any branch as deployed.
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

  /**
   * Returns the cutoff for the changes of the first known rollout. A change that was merged before
   * the cutoff was probably shipped by an earlier, unreported deployment.
   *
   * <p>The cutoff precedes the first rollout by the longest gap between the first {@link
   * #ROLLOUTS_FOR_USUAL_GAP} rollouts, and by at least {@link #MIN_USUAL_GAP}.
   */
  private static Instant oldBefore(List<Rollout> rollouts) {
    Duration usualGap = MIN_USUAL_GAP;
    for (int i = 1; i < Math.min(rollouts.size(), ROLLOUTS_FOR_USUAL_GAP); i++) {
      Duration gap = Duration.between(rollouts.get(i - 1).at(), rollouts.get(i).at());
      usualGap = gap.compareTo(usualGap) > 0 ? gap : usualGap;
    }
    return rollouts.isEmpty() ? Instant.MIN : rollouts.get(0).at().minus(usualGap);
  }
}
