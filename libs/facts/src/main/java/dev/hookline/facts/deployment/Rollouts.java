package dev.hookline.facts.deployment;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.graph.CloneObjects;
import dev.hookline.facts.graph.CommitGraph;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/** Groups the production deployments of a service into rollouts, and finds the rollbacks. */
public final class Rollouts {
  /** A successful production deployment with its {@link Service#keyOf key} and its rollout. */
  public record Success(Deployment deployment, String key, Rollout rollout) {}

  /** The indexes of the changes that certain edges lead to, and of those that guesses lead to. */
  public record LiveChanges(BitSet certain, BitSet guessed) {
    /** Returns whether a change is live, certainly or by a guess. */
    public boolean has(int changeIndex) {
      return certain.get(changeIndex) || guessed.get(changeIndex);
    }
  }

  private Service service;
  private final List<Rollout> all = new ArrayList<>();
  private final List<Success> successes = new ArrayList<>();

  /** When each commit was first live, by environment and hash. Only the constructor uses it. */
  private final Map<List<String>, Instant> firstLive = new HashMap<>();

  private final Map<Change, DeploymentLink> links;
  private final LiveChanges liveChanges = new LiveChanges(new BitSet(), new BitSet());

  /** Goes through the successes of a service, oldest first. */
  public Rollouts(Service service) {
    this.service = service;
    Map<String, Success> liveByEnvironment = new HashMap<>();
    Map<String, Rollout> latestByCommit = new HashMap<>();
    for (Deployment deployment :
        service.deployments().stream().filter(Deployment::isLive).toList()) {
      String sha = deployment.code().sha();
      Success live = liveByEnvironment.get(deployment.environmentKey());
      boolean replacesOtherCommit = live != null && !live.deployment().code().sha().equals(sha);
      Rollout rollout = sha.isEmpty() ? null : latestByCommit.get(sha);
      if (rollout == null
          || (replacesOtherCommit && rollout.hasReached(deployment.environmentKey()))) {
        rollout = new Rollout(deployment);
        latestByCommit.put(sha, rollout);
        all.add(rollout);
      }
      rollout.add(deployment);
      firstLive.putIfAbsent(List.of(deployment.environmentKey(), sha), deployment.liveAt());
      if (live != null && replacesOtherCommit && isRollback(deployment, live.deployment())) {
        rollout.rollBack(live.rollout(), deployment.liveAt());
      }
      Success success = new Success(deployment, service.keyOf(deployment), rollout);
      successes.add(success);
      liveByEnvironment.put(deployment.environmentKey(), success);
    }
    firstLive.clear();
    DeployedCommits commits =
        new DeployedCommits(
            service.changes().history(), successes.stream().map(Success::deployment).toList());
    links = DeploymentLink.claim(service, all, successes, commits);
    commits.visitLive(collectInto(liveChanges.certain()), collectInto(liveChanges.guessed()));
  }

  /**
   * Makes these rollouts those of a newer version of the service, if that version would get equal
   * rollouts. Returns whether it did.
   */
  public boolean reuseFor(Service newer) {
    if (!service.shipsLike(newer)) {
      return false;
    }
    // The rollouts refer to the older deployments, so the equal copies need not stay on the heap.
    Collections.copy(newer.deployments(), service.deployments());
    service = newer;
    return true;
  }

  /** Returns the first deployment of each change that the service has shipped. */
  public Map<Change, DeploymentLink> links() {
    return links;
  }

  /** Returns the service. */
  public Service service() {
    return service;
  }

  /** Returns the rollouts, oldest first. */
  public List<Rollout> all() {
    return all;
  }

  /** Returns the successful production deployments, oldest first. */
  public List<Success> successes() {
    return successes;
  }

  /**
   * Returns the indexes of the changes that the current deployment of a production environment
   * contains. A rollback takes changes out, and so does the deployment of a diverged branch.
   */
  public LiveChanges liveChanges() {
    return liveChanges;
  }

  private IntConsumer collectInto(BitSet changes) {
    IntConsumer addChange = changes::set;
    return commitIndex -> service.changes().visitDeliveredBy(commitIndex, addChange);
  }

  private boolean isRollback(Deployment next, Deployment live) {
    String sha = next.code().sha();
    String liveSha = live.code().sha();
    // A deployment that was created before the live deployment succeeded was only slower.
    if (sha.isEmpty() || liveSha.isEmpty() || next.createdAt().isBefore(live.liveAt())) {
      return false;
    }
    CommitGraph graph = service.changes().history().graph();
    boolean wasLiveEarlier = firstLiveAt(next).isBefore(firstLiveAt(live));
    // A clone's tag may have been added years later, or have the time of a clock that was wrong.
    if (!wasLiveEarlier
        && next.source().equals(CloneObjects.SOURCE)
        && next.method().equals("tag")) {
      return false;
    }
    return graph.contains(liveSha, sha) || (wasLiveEarlier && !graph.contains(sha, liveSha));
  }

  private Instant firstLiveAt(Deployment deployment) {
    return firstLive.getOrDefault(
        List.of(deployment.environmentKey(), deployment.code().sha()), deployment.liveAt());
  }
}
