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

/** Tells which pushes belong to a pull request, and whether it is a promotion. */
final class Branches {
  private static final int MAX_LATE_PUSHES = 20;

  private final History history;
  private final Index<String, PullRequestHistory> mergedByBranch;

  Branches(History history) {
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

  /** Returns whether a pull request from a branch was merged that is no promotion. */
  boolean isTopic(String branch) {
    return mergedByBranch.stream(branch).anyMatch(request -> !isPromotion(request));
  }

  /**
   * Returns the commits that a push lists after the previous merge commit, up to a merge commit.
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
   * Returns the pushes to a pull request's branch since the previous merge from that branch. If the
   * branch was created again since, the pushes start there.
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
   * A branch does not start again if it is created with its own earlier commits. It was restored,
   * or both an import and a webhook report its creation.
   */
  private boolean startsBranch(BranchPush push) {
    return push.created()
        && push.commits().stream()
            .flatMap(commit -> history.log().listing(commit.sha()).stream().limit(1))
            .noneMatch(first -> first.branch().equals(push.branch()) && !first.equals(push));
  }

  /**
   * Returns a pull request's last push, and then the earlier pushes to its branch. A push that is
   * dated by its receipt can be later than the merge of its commit.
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

  /** Returns whether a pull request only moves merged changes, such as from develop to main. */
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

  /** A stack is merged into its lowest pull request, which is still a change of its own. */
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
