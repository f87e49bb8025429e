package dev.hookline.facts.deployment;

import dev.hookline.facts.graph.BranchStarts.UnknownStart;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.facts.graph.TopicStarts;
import dev.hookline.model.Commit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Determines which commits each successful deployment of a service contains.
 *
 * <p>This comes from the commit graph, with assumptions where the graph has no answer. A deployment
 * of an unknown commit is assumed to deploy the tip that its branch had when the deployment was
 * created. A deployed topic branch with an unknown starting point is assumed to start at its base
 * branch, unless it {@linkplain #mayBeHotfix may be a hotfix}. A hotfix is assumed to build on the
 * live commit, so it does not ship the changes waiting on the default branch.
 */
final class DeployedCommits {
  private static final int NONE = -1;

  /**
   * What a deployment contains. Each hash may be empty.
   *
   * @param sha its commit
   * @param guessedSha a commit that it probably contains
   * @param start the index of the earlier deployment that it is assumed to build on, or {@code
   *     NONE}
   */
  private record Content(String sha, String guessedSha, int start) {}

  private final History history;
  private final TopicStarts topicStarts;
  private final List<Deployment> deployments = new ArrayList<>();
  private final List<Content> contents = new ArrayList<>();
  private final Map<String, Integer> currentByEnvironment = new HashMap<>();

  /**
   * Caches the {@link Content} of each deployed commit by hash, so that redeploying a commit gives
   * the same result, even if that was a guess.
   */
  private final Map<String, Content> bySha = new HashMap<>();

  private boolean shipsOtherBranches;
  private boolean shipsOnlyTopics = true;

  DeployedCommits(History history) {
    this.history = history;
    this.topicStarts = new TopicStarts(history);
  }

  /**
   * Appends successful production deployments, oldest first. Returns false and appends nothing if
   * they may invalidate the commits guessed for earlier deployments, for example when the service
   * first deploys a branch other than the default branch. The caller must then start again with a
   * new instance.
   */
  boolean append(List<Deployment> later) {
    boolean hasOtherBranches = shipsOtherBranches || later.stream().anyMatch(this::isOfOtherBranch);
    boolean hasOnlyTopics =
        shipsOnlyTopics
            && later.stream().allMatch(next -> topicStarts.of(next.code().sha()) != null);
    if (!deployments.isEmpty()
        && (hasOtherBranches != shipsOtherBranches || hasOnlyTopics != shipsOnlyTopics)) {
      return false;
    }
    shipsOtherBranches = hasOtherBranches;
    shipsOnlyTopics = hasOnlyTopics;
    for (Deployment deployment : later) {
      String sha = deployment.code().sha();
      contents.add(
          sha.isEmpty()
              ? contentOf(deployment)
              : bySha.computeIfAbsent(sha, unused -> contentOf(deployment)));
      currentByEnvironment.put(deployment.environmentKey(), deployments.size());
      deployments.add(deployment);
    }
    return true;
  }

  private boolean isOfOtherBranch(Deployment deployment) {
    Commit commit = history.log().commit(deployment.code().sha());
    return commit != null && commit.isNew() && !commit.onDefaultBranch();
  }

  /**
   * Visits the commits that a deployment contains, except those in {@code seen}. Call it for the
   * deployments in order, because for a hotfix it skips the commits of the earlier deployment that
   * the hotfix is assumed to build on.
   *
   * @see dev.hookline.facts.graph.CommitGraph#visitNew
   */
  void visitNew(int deploymentIndex, BitSet seen, IntConsumer certain, IntConsumer guessed) {
    Content content = contents.get(deploymentIndex);
    boolean isGuess = deployments.get(deploymentIndex).code().isGuess();
    history.graph().visitNew(content.sha(), seen, isGuess ? guessed : certain, guessed);
    history.graph().visitNew(content.guessedSha(), seen, guessed, guessed);
  }

  /**
   * Visits the commits that are live, meaning that the latest deployment to some environment
   * contains them.
   *
   * @param certain receives the commits that are live without relying on a guess
   * @param all receives all live commits
   */
  void visitLive(IntConsumer certain, IntConsumer all) {
    BitSet seenCertainly = new BitSet();
    BitSet seenCommits = new BitSet();
    BitSet seenDeployments = new BitSet();
    for (int current : currentByEnvironment.values()) {
      if (!deployments.get(current).code().isGuess()) {
        history.graph().visitCertain(contents.get(current).sha(), seenCertainly, certain);
      }
      for (int i = current; i != NONE && !seenDeployments.get(i); i = contents.get(i).start()) {
        seenDeployments.set(i);
        visitNew(i, seenCommits, all, all);
      }
    }
  }

  private Content contentOf(Deployment deployment) {
    String sha = deployment.code().sha();
    boolean isKnown = history.graph().isKnown(sha);
    String guessedSha = isKnown ? "" : guessCommit(deployment);
    if (!isKnown && guessedSha.isEmpty()) {
      return new Content("", "", liveAt(deployment.createdAt()));
    }
    UnknownStart start = topicStarts.of(isKnown ? sha : guessedSha);
    if (start == null) {
      return new Content(sha, guessedSha, NONE);
    }
    int liveIndex = liveAt(start.at());
    boolean startsAtLive = liveIndex != NONE && mayBeHotfix(start);
    return startsAtLive || !isKnown
        ? new Content(sha, guessedSha, liveIndex)
        : new Content(sha, start.baseSha(), NONE);
  }

  /**
   * Returns whether a deployed topic branch may be a hotfix on top of the live commit, rather than
   * an ordinary release that starts at its base branch. This is true if the branch is named like a
   * hotfix, or its base commit is unknown. It is also true if the branch is based on the default or
   * development branch, unless the service deploys nothing but topic branches.
   */
  private boolean mayBeHotfix(UnknownStart start) {
    return start.isHotfix()
        || start.baseSha().isEmpty()
        || (start.isForMainLine() && !shipsOnlyTopics);
  }

  /**
   * Returns the index of the last deployment added so far that succeeded at or before the given
   * time, or {@code NONE}.
   */
  private int liveAt(Instant time) {
    return Timeline.countUntil(deployments, Deployment::liveAt, time) - 1;
  }

  /**
   * Guesses a deployment's commit as the tip that its branch had when the deployment was created.
   * Returns an empty string if there is no good guess.
   *
   * <p>If the branch is unknown, the default branch is used. But a service that also deploys other
   * branches may have deployed a hotfix, so for such a service this fallback applies only if a push
   * to the default branch may be missing.
   */
  private String guessCommit(Deployment deployment) {
    String branch = deployment.code().ref();
    if (history.branches().first(branch) == null) {
      branch = history.defaultBranch();
      if (shipsOtherBranches && !history.branches().hasGap(branch, deployment.createdAt())) {
        return "";
      }
    }
    return history.branches().tip(branch, deployment.createdAt());
  }
}
