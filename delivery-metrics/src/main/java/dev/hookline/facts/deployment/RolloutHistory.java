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

/**
 * The rollouts of one service. It groups the successful production deployments into rollouts,
 * detects rollbacks, and links changes to the deployments that shipped them.
 */
public final class RolloutHistory {
  /** A successful production deployment with its {@link Service#keyOf key} and its rollout. */
  public record Success(Deployment deployment, String key, Rollout rollout) {}

  /**
   * The {@link Change#index indexes} of the changes that are live. {@code certain} is the subset
   * that does not depend on a guess.
   */
  public record LiveChanges(BitSet certain, BitSet all) {}

  private final List<Rollout> all = new ArrayList<>();
  private final List<Success> successes = new ArrayList<>();
  private final Map<String, Success> liveByEnvironment = new HashMap<>();
  private final Map<String, Rollout> latestByCommit = new HashMap<>();

  /** When each commit was first live, by environment and hash. */
  private final Map<String, Map<String, Instant>> firstLive = new HashMap<>();

  private final ChangeLinker linker = new ChangeLinker();
  private final DeployedCommits commits;
  private Service service;
  private Lookups lookups = Lookups.NONE;
  private LiveChanges liveChanges = new LiveChanges(new BitSet(), new BitSet());

  /**
   * Whether new deployments have invalidated the results for earlier deployments, so that the
   * history must be rebuilt.
   */
  private boolean mustStartAgain;

  private RolloutHistory(Service service) {
    this.service = service;
    this.commits = new DeployedCommits(service.changes().history());
  }

  /**
   * Returns the rollouts of a service.
   *
   * @param previous the service's history from the last update, or null. If the service has only
   *     gained later deployments, that history may be extended in place and returned.
   */
  public static RolloutHistory of(Service service, @Nullable RolloutHistory previous) {
    List<Deployment> live = service.deployments().stream().filter(Deployment::isLive).toList();
    if (previous != null && previous.isStillValid(service) && previous.canGrowInto(live)) {
      previous.service = service;
      previous.append(live.subList(previous.successes.size(), live.size()));
      if (!previous.mustStartAgain) {
        return previous;
      }
    }
    RolloutHistory rollouts = new RolloutHistory(service);
    rollouts.append(live);
    return rollouts;
  }

  /** Returns the first deployment of each change that the service has shipped. */
  public Map<Change, DeploymentLink> links() {
    return linker.links;
  }

  /**
   * Returns a new set with the {@link Change#index indexes} of the changes that the service has
   * shipped.
   */
  public BitSet linked() {
    return (BitSet) linker.linked.clone();
  }

  /**
   * Returns whether the service deploys the changes that are merged into a branch. This is true of
   * the default branch and of any branch from which the service has shipped a change, but false for
   * all branches before the first rollout.
   */
  public boolean ships(String branch) {
    return !all.isEmpty()
        && (branch.equals(service.changes().history().defaultBranch())
            || linker.branches.contains(branch));
  }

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
   * Returns the {@link Change#index indexes} of the changes that are currently deployed in at least
   * one production environment. A change stops being live after a rollback, or when a diverged
   * branch without it is deployed.
   */
  public LiveChanges liveChanges() {
    return liveChanges;
  }

  /** Returns whether everything that the existing rollouts and links depend on is unchanged. */
  private boolean isStillValid(Service newer) {
    if (!service.name().equals(newer.name()) || lookups.intersects(flow().changed())) {
      return false;
    }
    BitSet joinedOrLeftService = service.covered();
    joinedOrLeftService.xor(newer.covered());
    return !joinedOrLeftService.intersects(linker.met);
  }

  /**
   * Returns whether this history can be extended rather than rebuilt. That requires {@code live},
   * the service's successful production deployments, to start with those that the history already
   * has.
   */
  private boolean canGrowInto(List<Deployment> live) {
    if (live.size() < successes.size()) {
      return false;
    }
    // The gaps between the initial rollouts decide which changes count for the first rollout, so a
    // new deployment may still change that result.
    if (live.size() > successes.size() && all.size() < ChangeLinker.ROLLOUTS_FOR_USUAL_GAP) {
      return false;
    }
    List<Deployment> known = successes.stream().map(Success::deployment).toList();
    return known.equals(live.subList(0, known.size()));
  }

  /**
   * Appends later successful deployments, and records which data was read, so that {@link
   * #isStillValid} can detect when it changes.
   */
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
    // A deployment that started before the live one succeeded is not a rollback: it just finished
    // later.
    if (sha.isEmpty() || liveSha.isEmpty() || next.createdAt().isBefore(live.liveAt())) {
      return false;
    }
    CommitGraph graph = service.changes().history().graph();
    boolean wasLiveEarlier = firstLiveAt(next).isBefore(firstLiveAt(live));
    // The time of a tag from a clone is unreliable: the tag may have been added years later, or
    // with a wrong clock.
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
