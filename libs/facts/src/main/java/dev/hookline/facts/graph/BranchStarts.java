package dev.hookline.facts.graph;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.model.Commit;
import dev.hookline.model.PullRequestChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Guesses where branches start. The push that creates a branch lists the new commits, but not the
 * commit that they follow.
 *
 * <p>A branch is long-lived if it is the default branch, is a release branch, or had pull requests
 * merged into it. Its guessed start is an edge of the graph. Any other branch is a topic branch,
 * and gets no such edge: the push that merges a topic branch tells what the merge brings. Its start
 * matters only if it is deployed itself, as a hotfix is.
 */
public final class BranchStarts {

  /**
   * What is known about a topic branch whose first parent no event names.
   *
   * @param at when the branch was first seen, or rewritten
   * @param baseSha the commit of its base branch at that time; empty if it is unknown
   * @param isHotfix whether the catalog's {@code hotfixes} match the name of the branch
   * @param isForMainLine false if its pull request goes into another branch than the default branch
   *     or the development branch, such as a branch for maintenance
   */
  public record UnknownStart(Instant at, String baseSha, boolean isHotfix, boolean isForMainLine) {}

  private final PushLog log;
  private final String defaultBranch;
  private final Catalog catalog;
  private final Map<String, Integer> mergesByBase = new TreeMap<>();
  private final Map<String, List<PullRequestChange>> statesByBranch = new HashMap<>();
  private final Set<String> longLivedTips = new HashSet<>();
  private final Map<String, UnknownStart> unknownStarts = new HashMap<>();

  /** The branch that release branches are cut from: the base of most merged pull requests. */
  private final String developmentBranch;

  BranchStarts(
      PushLog log, List<PullRequestHistory> requests, String defaultBranch, Catalog catalog) {
    this.log = log;
    this.defaultBranch = defaultBranch;
    this.catalog = catalog;
    requests.forEach(this::readRequest);
    statesByBranch.values().forEach(list -> list.sort(Comparator.comparing(PullRequestChange::at)));
    developmentBranch =
        mergesByBase.keySet().stream()
            .filter(branch -> !catalog.releaseBranches().matches(branch))
            .max(
                Comparator.<String>comparingInt(mergesByBase::get)
                    .thenComparing(defaultBranch::equals))
            .orElse(defaultBranch);
    log.branches().forEach(this::readTips);
    log.pushes().stream().filter(push -> !isLongLived(push)).forEach(this::readTopicPush);
    requests.forEach(this::readHeadsWithoutPush);
  }

  /** Returns the start of a commit's topic branch; null if the graph has the commit's ancestors. */
  public @Nullable UnknownStart unknownStartOf(String sha) {
    return longLivedTips.contains(sha) || log.hasParents(sha) ? null : unknownStarts.get(sha);
  }

  /** Returns whether a push is to a long-lived branch, also to a former default branch. */
  boolean isLongLived(BranchPush push) {
    return push.onDefaultBranch() || isLongLived(push.branch());
  }

  boolean isLongLived(String branch) {
    return branch.equals(defaultBranch)
        || mergesByBase.containsKey(branch)
        || catalog.releaseBranches().matches(branch);
  }

  /**
   * Returns whether a push is to the default branch, the development branch or a release branch.
   * Teams do not rewrite these branches, but they do rebase the lower branch of a stack.
   */
  boolean isShared(BranchPush push) {
    return push.onDefaultBranch()
        || push.branch().equals(developmentBranch)
        || catalog.releaseBranches().matches(push.branch());
  }

  /** Returns the commit that a push's branch was probably cut from; empty if it is not known. */
  String guessStart(BranchPush push) {
    if (push.onDefaultBranch() || push.branch().equals(defaultBranch)) {
      return "";
    }
    if (catalog.releaseBranches().matches(push.branch())) {
      return log.tip(developmentBranch, push.at());
    }
    return unknownStart(push.branch(), push.at()).baseSha();
  }

  /** The base is named by the next event of the branch's pull request, or is the default branch. */
  private UnknownStart unknownStart(String branch, Instant at) {
    List<PullRequestChange> states = statesByBranch.getOrDefault(branch, List.of());
    int next = Timeline.countBefore(states, PullRequestChange::at, at);
    String base = next < states.size() ? states.get(next).baseRef() : defaultBranch;
    String baseSha = next < states.size() ? states.get(next).baseSha() : "";
    return new UnknownStart(
        at,
        baseSha.isEmpty() ? log.tip(base, at) : baseSha,
        catalog.hotfixes().matches(branch),
        base.equals(defaultBranch) || base.equals(developmentBranch));
  }

  private void readRequest(PullRequestHistory request) {
    if (request.mergedAt() != null) {
      mergesByBase.merge(request.latest().baseRef(), 1, Integer::sum);
    }
    statesByBranch
        .computeIfAbsent(request.branch(), branch -> new ArrayList<>(request.states().size()))
        .addAll(request.states());
  }

  private void readTips(List<BranchPush> pushes) {
    if (isLongLived(pushes.get(0))) {
      for (BranchPush push : pushes) {
        longLivedTips.add(push.before());
        longLivedTips.add(push.after());
      }
    }
  }

  /** The new commits of a push start where its {@code before} starts, if that commit is known. */
  private void readTopicPush(BranchPush push) {
    boolean followsKnownCommit = !push.forced() && isPushedOrImported(push.before());
    UnknownStart start =
        followsKnownCommit ? unknownStartOf(push.before()) : unknownStart(push.branch(), push.at());
    if (start != null) {
      for (Commit commit : push.firstSeen()) {
        unknownStarts.put(commit.sha(), start);
      }
    }
  }

  /** The pushes to a fork are never reported, and other pushes may be lost. */
  private void readHeadsWithoutPush(PullRequestHistory request) {
    for (PullRequestChange state : request.states()) {
      Commit head = log.commits().get(state.headSha());
      if ((head == null || !head.branch().equals(request.branch()))
          && !isLongLived(request.branch())) {
        unknownStarts.computeIfAbsent(
            state.headSha(), sha -> unknownStart(request.branch(), state.at()));
      }
    }
  }

  private boolean isPushedOrImported(String sha) {
    return !sha.isEmpty()
        && (longLivedTips.contains(sha) || log.commits().containsKey(sha) || log.hasParents(sha));
  }
}
