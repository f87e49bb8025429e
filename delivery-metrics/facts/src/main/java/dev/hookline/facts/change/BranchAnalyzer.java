package dev.hookline.facts.change;

import dev.hookline.facts.graph.BranchLog;
import dev.hookline.facts.graph.BranchPush;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.facts.incremental.Index;
import dev.hookline.model.Commit;
import dev.hookline.model.PullRequest;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Determines which pushes and commits belong to a pull request, and whether the pull request is a
 * promotion, that is, one that only carries already merged changes to another branch.
 */
final class BranchAnalyzer {
  private static final int MAX_LATE_PUSHES = 20;

  private final History history;
  private final Index<String, PullRequestHistory> mergedByBranch;

  BranchAnalyzer(History history) {
    this.history = history;
    this.mergedByBranch =
        history
            .requests()
            .merged()
            .filter(request -> !request.isFromFork())
            .index(PullRequestHistory::branch, PullRequestHistory.BY_MERGE);
  }

  boolean isMergeCommit(String sha) {
    return !history.requests().mergedAs(sha).isEmpty();
  }

  /**
   * Returns whether a branch is a topic branch, meaning that a pull request other than a promotion
   * was merged from it.
   */
  boolean isTopic(String branch) {
    return mergedByBranch.stream(branch).anyMatch(request -> !isPromotion(request));
  }

  /**
   * Returns the commits of a push that arrived with the merge commit {@code sha}: those listed
   * after the previous pull request's merge commit, up to and including {@code sha}.
   */
  List<Commit> cameWithMerge(String sha, BranchPush push) {
    int end = push.positionOf(sha) + 1;
    int start = end - 1;
    while (start > 0 && !isMergeCommit(push.commits().get(start - 1).sha())) {
      start--;
    }
    return push.commits().subList(start, end);
  }

  /**
   * Returns the pushes to a pull request's branch since the previous merge from that branch, oldest
   * first. If the branch was recreated in between, the list starts with the push that recreated it.
   */
  List<BranchPush> pushesOf(PullRequestHistory request) {
    Instant since =
        mergedByBranch
            .before(request.branch(), merge -> !merge.end().isBefore(request.end()))
            .findFirst()
            .map(PullRequestHistory::end)
            .orElse(Instant.MIN);
    Stream<BranchPush> newestFirst =
        fromLastPush(request).takeWhile(push -> push.at().isAfter(since));
    List<BranchPush> pushes = Timeline.takeThrough(newestFirst, this::startsBranch);
    Collections.reverse(pushes);
    return pushes;
  }

  /**
   * Returns whether a push creates a new branch. A creation that lists commits pushed earlier to
   * the same branch does not count: either the branch was restored, or both an import and a webhook
   * reported its creation.
   */
  private boolean startsBranch(BranchPush push) {
    return push.created()
        && push.commits().stream()
            .flatMap(commit -> history.log().listing(commit.sha()).stream().limit(1))
            .noneMatch(first -> first.branch().equals(push.branch()) && !first.equals(push));
  }

  /**
   * Returns the pushes to a pull request's branch, newest first, starting with the pull request's
   * last push. That push can appear to be later than the merge if its timestamp is the time at
   * which the webhook was received.
   */
  private Stream<BranchPush> fromLastPush(PullRequestHistory request) {
    BranchLog log = history.branches();
    return log.after(request.branch(), request.end())
        .limit(MAX_LATE_PUSHES)
        .filter(push -> push.after().equals(request.latest().headSha()))
        .filter(push -> !history.log().firstSeen(push).isEmpty())
        .findFirst()
        .map(late -> Stream.concat(Stream.of(late), log.before(late)))
        .orElseGet(() -> log.until(request.branch(), request.end()));
  }

  /**
   * Returns the commits that were first pushed to a pull request's branch, without the merge
   * commits of other pull requests.
   */
  Stream<Commit> commitsOf(PullRequestHistory request) {
    return pushesOf(request).stream()
        .flatMap(push -> history.log().firstSeen(push).stream())
        .filter(commit -> !isMergeCommit(commit.sha()) || commit.sha().equals(request.sha()));
  }

  /**
   * Returns whether a pull request only carries already merged changes to another branch, such as
   * from develop to main.
   */
  boolean isPromotion(PullRequestHistory request) {
    PullRequest latest = request.latest();
    if (request.isFromFork()) {
      return false;
    }
    if (latest.headRef().equals(history.defaultBranch())) {
      return true;
    }
    return !startsWithOwnWork(pushesOf(request))
        && (hasEarlier(history.requests().mergedInto(latest.headRef()), request)
            || hasEarlier(history.requests().mergedAs(latest.headSha()).stream(), request));
  }

  /**
   * Returns whether a branch began with new commits of its own. This distinguishes the bottom of a
   * stack of pull requests, which the others are merged into, from a promotion.
   */
  private boolean startsWithOwnWork(List<BranchPush> pushes) {
    return !pushes.isEmpty()
        && pushes.get(0).created()
        && pushes.stream()
            .filter(push -> !history.log().firstSeen(push).isEmpty())
            .limit(1)
            .anyMatch(push -> push.created() || !isMergeCommit(push.after()));
  }

  private static boolean hasEarlier(Stream<PullRequestHistory> merged, PullRequestHistory request) {
    return merged
        .filter(other -> other.latest().number() != request.latest().number())
        .limit(1)
        .anyMatch(other -> !other.end().isAfter(request.end()));
  }
}
