package dev.hookline.facts;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.Revert;
import dev.hookline.facts.deployment.DeploymentLink;
import dev.hookline.facts.deployment.Rollouts;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.failure.Outcomes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Tells where each change of a repository is now: live, not yet deployed, or taken back. */
final class LiveStates {

  /**
   * Where a change is. The lists are sorted.
   *
   * @param deploymentKeys the first deployment of each service that contains the change
   * @param isCertainlyLive whether it is live, and no service is only guessed to run it
   * @param revert the merged change that reverts this change; null if it is not reverted
   * @param failed whether one of these first deployments failed
   */
  record State(
      List<String> deploymentKeys,
      List<String> liveServices,
      List<String> pendingServices,
      boolean isCertainlyLive,
      @Nullable Change revert,
      boolean failed) {}

  /**
   * What one service has deployed.
   *
   * @param branches the branches whose changes reach the service; empty if the service has never
   *     been deployed
   * @param isLive whether its current deployment contains a change
   * @param certainlyLive the indexes of the changes that are live without a guess
   * @param reverted the changes whose revert is live
   */
  private record Deployed(
      Service service,
      Map<Change, DeploymentLink> links,
      Outcomes outcomes,
      Set<String> branches,
      Predicate<Change> isLive,
      BitSet certainlyLive,
      Set<Change> reverted) {}

  private final List<Revert> reverts;
  private final Map<Change, Change> mergedReverts;
  private final List<Deployed> services = new ArrayList<>();

  /** Takes the reverts of the repository, oldest first. */
  LiveStates(List<Revert> reverts) {
    this.reverts = reverts;
    this.mergedReverts = revertsInEffect(revert -> true);
  }

  void addService(Rollouts rollouts, Map<Change, DeploymentLink> links, Outcomes outcomes) {
    Service service = rollouts.service();
    Set<String> branches = new HashSet<>();
    if (!rollouts.all().isEmpty()) {
      branches.add(service.changes().history().defaultBranch());
      links.keySet().forEach(change -> branches.add(change.base()));
    }
    Rollouts.LiveChanges liveChanges = rollouts.liveChanges();
    Predicate<Change> isLive =
        change -> links.containsKey(change) && liveChanges.has(change.index());
    services.add(
        new Deployed(
            service,
            links,
            outcomes,
            branches,
            isLive,
            liveChanges.certain(),
            revertsInEffect(isLive).keySet()));
  }

  State of(Change change) {
    SortedSet<String> keys = new TreeSet<>();
    SortedSet<String> live = new TreeSet<>();
    SortedSet<String> pending = new TreeSet<>();
    Change revert = mergedReverts.get(change);
    boolean failed = false;
    boolean isGuess = false;
    for (Deployed deployed : services) {
      Service service = deployed.service();
      if (!service.covers(change)) {
        continue;
      }
      DeploymentLink link = deployed.links().get(change);
      if (link != null) {
        keys.add(link.key());
        failed |= !link.isOld() && deployed.outcomes().of(link.rollout()).failure() != null;
        if (deployed.isLive().test(change) && !deployed.reverted().contains(change)) {
          live.add(service.name());
          isGuess |= !deployed.certainlyLive().get(change.index());
        }
      } else if (revert == null
          && change.whyNot() == null
          && deployed.branches().contains(change.base())) {
        pending.add(service.name());
      }
    }
    return new State(
        List.copyOf(keys),
        List.copyOf(live),
        List.copyOf(pending),
        !live.isEmpty() && !isGuess,
        revert,
        failed);
  }

  /** Maps each reverted change to its first revert. A revert that was reverted is left out. */
  private Map<Change, Change> revertsInEffect(Predicate<Change> applies) {
    Map<Change, Change> byOriginal = new HashMap<>();
    for (int i = reverts.size() - 1; i >= 0; i--) {
      Change revert = reverts.get(i).change();
      Change original = reverts.get(i).original();
      // A pull request may revert one of its own commits.
      if (!revert.equals(original)
          && !revert.isPromotion()
          && applies.test(revert)
          && !byOriginal.containsKey(revert)) {
        byOriginal.put(original, revert);
      }
    }
    return byOriginal;
  }
}
