package dev.hookline.facts.deployment;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.graph.CloneObjects;
import dev.hookline.facts.graph.CommitGraph;
import dev.hookline.facts.incremental.Dataflow;
import dev.hookline.facts.incremental.Lookups;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Groups the production deployments of a service into rollouts, and finds the rollbacks. */
public final class Rollouts {
  /** A successful production deployment with its {@link Service#keyOf key} and its rollout. */
  public record Success(Deployment deployment, String key, Rollout rollout) {}

  /** The indexes of the changes that are live without a guess, and of all live changes. */
  public record LiveChanges(BitSet certain, BitSet all) {}

  private final List<Rollout> all = new ArrayList<>();
  private final List<Success> successes = new ArrayList<>();
  private final Map<String, Success> liveByEnvironment = new HashMap<>();
  private final Map<String, Rollout> latestByCommit = new HashMap<>();

  /** When each commit was first live, by environment and hash. */
  private final Map<String, Map<String, Instant>> firstLive = new HashMap<>();

  private final Linker linker = new Linker();
  private final DeployedCommits commits;
  private Service service;
  private Lookups lookups = Lookups.NONE;
  private LiveChanges liveChanges = new LiveChanges(new BitSet(), new BitSet());

  /** Whether later deployments have changed how the earlier deployments are judged. */
  private boolean mustStartAgain;

  private Rollouts(Service service) {
    this.service = service;
    this.commits = new DeployedCommits(service.changes().history());
  }

  /**
   * Returns the rollouts of a service.
   *
   * @param previous the rollouts of the last update, or null. They are extended and returned if the
   *     service has only got later deployments, and nothing that they rest on has changed.
   */
  public static Rollouts of(Service service, @Nullable Rollouts previous) {
    List<Deployment> live = service.deployments().stream().filter(Deployment::isLive).toList();
    if (previous != null && previous.isStillValid(service) && previous.canGrowInto(live)) {
      previous.service = service;
      previous.append(live.subList(previous.successes.size(), live.size()));
      if (!previous.mustStartAgain) {
        return previous;
      }
    }
    Rollouts rollouts = new Rollouts(service);
    rollouts.append(live);
    return rollouts;
  }

  /** Returns the first deployment of each change that the service has shipped. */
  public Map<Change, DeploymentLink> links() {
    return linker.links;
  }

  /** Returns a new set of the indexes of the changes that the service has shipped. */
  public BitSet linked() {
    return (BitSet) linker.linked.clone();
  }

  /** Returns whether the changes that go into a branch reach the service. */
  public boolean ships(String branch) {
    return !all.isEmpty()
        && (branch.equals(service.changes().history().defaultBranch())
            || linker.branches.contains(branch));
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

  /** Returns whether nothing has changed that the known rollouts and their links rest on. */
  private boolean isStillValid(Service newer) {
    if (!service.name().equals(newer.name()) || lookups.intersects(flow().changed())) {
      return false;
    }
    BitSet joinedOrLeftService = service.covered();
    joinedOrLeftService.xor(newer.covered());
    return !joinedOrLeftService.intersects(linker.met);
  }

  /** Returns whether these deployments are the known successes, followed by any later successes. */
  private boolean canGrowInto(List<Deployment> live) {
    if (live.size() < successes.size()) {
      return false;
    }
    // The gaps between the first rollouts decide which changes the first rollout brought.
    if (live.size() > successes.size() && all.size() < Linker.ROLLOUTS_FOR_USUAL_GAP) {
      return false;
    }
    List<Deployment> known = successes.stream().map(Success::deployment).toList();
    return known.equals(live.subList(0, known.size()));
  }

  /** Adds later successes, and records what they rest on. */
  private void append(List<Deployment> later) {
    if (!later.isEmpty()) {
      lookups = lookups.plus(flow().record(() -> addAll(later)));
    }
  }

  private void addAll(List<Deployment> later) {
    if (!commits.append(later)) {
      mustStartAgain = true;
      return;
    }
    later.forEach(this::add);
    linker.claim(this, commits);
    liveChanges = new LiveChanges(new BitSet(), new BitSet());
    commits.visitLive(collectInto(liveChanges.certain()), collectInto(liveChanges.all()));
  }

  private void add(Deployment deployment) {
    String sha = deployment.code().sha();
    String environment = deployment.environmentKey();
    Success live = liveByEnvironment.get(environment);
    boolean replacesOtherCommit = live != null && !live.deployment().code().sha().equals(sha);
    Rollout rollout = sha.isEmpty() ? null : latestByCommit.get(sha);
    if (rollout == null || (replacesOtherCommit && rollout.hasReached(environment))) {
      rollout = new Rollout(deployment);
      latestByCommit.put(sha, rollout);
      all.add(rollout);
    }
    rollout.add(deployment);
    firstLive
        .computeIfAbsent(environment, unused -> new HashMap<>())
        .putIfAbsent(sha, deployment.liveAt());
    if (live != null && replacesOtherCommit && isRollback(deployment, live.deployment())) {
      rollout.rollBack(live.rollout(), deployment.liveAt());
    }
    Success success = new Success(deployment, service.keyOf(deployment), rollout);
    successes.add(success);
    liveByEnvironment.put(environment, success);
  }

  private Dataflow flow() {
    return service.changes().history().flow();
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
    return firstLive.get(deployment.environmentKey()).get(deployment.code().sha());
  }
}
