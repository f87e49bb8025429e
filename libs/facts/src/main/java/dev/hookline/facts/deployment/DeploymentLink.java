package dev.hookline.facts.deployment;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.Changes;
import dev.hookline.facts.graph.History;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * The first deployment of a service that contains a change.
 *
 * @param linkMethod commit, or time if a guess led to the change
 * @param isOld whether an unreported deployment probably brought the change earlier
 */
public record DeploymentLink(
    String service, Deployment deployment, Rollout rollout, String linkMethod, boolean isOld) {

  /** The first known deployment may bring changes of this age, however often a team deploys. */
  private static final Duration MIN_USUAL_GAP = Duration.ofDays(7);

  private static final int ROLLOUTS_FOR_USUAL_GAP = 5;

  /** Lets the successes of a service, oldest first, claim the changes that they contain. */
  public static Map<Change, DeploymentLink> claim(Rollouts rollouts) {
    Service service = rollouts.service();
    Changes changes = service.changes();
    History history = changes.history();
    Instant oldBefore = oldBefore(rollouts.all());
    Map<Change, DeploymentLink> links = new HashMap<>();
    BitSet seen = new BitSet();
    Set<String> deployed = new HashSet<>();
    boolean shipsOtherBranches = shipsOtherBranches(rollouts, history);
    for (Rollouts.Success success : rollouts.successes()) {
      Deployment deployment = success.deployment();
      String sha = deployment.code().sha();
      if (!sha.isEmpty() && !deployed.add(sha)) {
        // A commit brings nothing new the second time, even if its content is only a guess.
        continue;
      }
      boolean isKnown = history.graph().isKnown(sha);
      boolean isFirst = success.rollout().equals(rollouts.all().get(0));
      Map<Change, String> found = new LinkedHashMap<>();
      for (Change change : changes.withHead(sha)) {
        // The head of a promotion is the tip of another branch, which may be live long before.
        if (!change.isPromotion() || !deployment.liveAt().isBefore(change.mergedAt())) {
          found.put(change, "commit");
        }
      }
      Function<String, IntConsumer> collect =
          method -> {
            IntConsumer add =
                change -> {
                  if (service.covers(change)) {
                    found.putIfAbsent(changes.all().get(change), method);
                  }
                };
            return commit -> changes.visitDeliveredBy(commit, add);
          };
      history
          .graph()
          .visitNew(
              isKnown ? sha : guessCommit(deployment, history, shipsOtherBranches),
              seen,
              collect.apply(isKnown ? "commit" : "time"),
              collect.apply("time"));
      found.forEach(
          (change, method) -> {
            if (!links.containsKey(change) && service.covers(change)) {
              boolean isOld = isFirst && change.mergedAt().isBefore(oldBefore);
              links.put(
                  change,
                  new DeploymentLink(service.name(), deployment, success.rollout(), method, isOld));
              if (!isOld && change.whyNot() == null && !change.isOnlyRevert()) {
                success.rollout().changes().add(change);
              }
            }
          });
    }
    return links;
  }

  /** Returns when the deployment succeeded. */
  public Instant at() {
    return deployment.liveAt();
  }

  /**
   * An unknown commit has its branch, or else the default branch, as at the creation. If the
   * service also ships other branches, the commit may be a hotfix that lacks most of the default
   * branch. Then that branch is only guessed if a push to it may be missing.
   */
  private static String guessCommit(
      Deployment deployment, History history, boolean shipsOtherBranches) {
    String branch = deployment.code().ref();
    if (history.log().to(branch).isEmpty()) {
      branch = history.defaultBranch();
      if (shipsOtherBranches && !history.log().hasGap(branch, deployment.createdAt())) {
        return "";
      }
    }
    return history.log().tip(branch, deployment.createdAt());
  }

  private static boolean shipsOtherBranches(Rollouts rollouts, History history) {
    return rollouts.successes().stream()
        .map(success -> history.log().commits().get(success.deployment().code().sha()))
        .anyMatch(commit -> commit != null && commit.isNew() && !commit.onDefaultBranch());
  }

  private static Instant oldBefore(List<Rollout> rollouts) {
    Duration usualGap = MIN_USUAL_GAP;
    for (int i = 1; i < Math.min(rollouts.size(), ROLLOUTS_FOR_USUAL_GAP); i++) {
      Duration gap = Duration.between(rollouts.get(i - 1).at(), rollouts.get(i).at());
      usualGap = gap.compareTo(usualGap) > 0 ? gap : usualGap;
    }
    return rollouts.isEmpty() ? Instant.MIN : rollouts.get(0).at().minus(usualGap);
  }
}
