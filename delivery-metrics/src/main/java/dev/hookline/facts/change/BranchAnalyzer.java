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
   * Returns whether a branch is a topic branch, meaning that a pull request was merged from it.
   * {@linkplain #isPromotion Promotions}, such as from {@code develop} to {@code main}, do not
   * count.
   */
  boolean isTopic(String branch) {
    return mergedByBranch.stream(branch).anyMatch(request -> !isPromotion(request));
  }

  /**
   * Returns the commits of a push that arrived with the merge commit {@code sha}, including that
   * commit. If the push has the merge commit of an earlier pull request, only the commits after it
   * are returned.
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
   * Returns whether a push starts a new branch. A push that is flagged as creating the branch does
   * not count if it lists commits that were pushed to that branch before. This happens when a
   * deleted branch is restored, or when both an import and a webhook report the creation.
   */
  private boolean startsBranch(BranchPush push) {
    return push.created()
        && push.commits().stream()
            .flatMap(commit -> history.log().listing(commit.sha()).stream().limit(1))
            .noneMatch(first -> first.branch().equals(push.branch()) && !first.equals(push));
  }

  /**
   * Returns the pushes to a pull request's branch up to its merge or close, newest first. A push of
   * the final head commit is included even if it is dated later, because some pushes are dated by
   * the receipt of their webhook.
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
   * Returns the commits that appeared on a pull request's branch before any other branch, without
   * the merge commits of other pull requests.
   */
  Stream<Commit> commitsOf(PullRequestHistory request) {
    return pushesOf(request).stream()
        .flatMap(push -> history.log().firstSeen(push).stream())
        .filter(commit -> !isMergeCommit(commit.sha()) || commit.sha().equals(request.sha()));
  }

  /**
   * Returns whether a pull request only carries already merged changes to another branch, such as
   * from {@code develop} to {@code main}.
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
   * Returns whether the pushes to a branch show that it was created for new work, rather than to
   * collect merges. Pull requests that are merged into such a branch are stacked pull requests, so
   * they do not make it a promotion.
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
