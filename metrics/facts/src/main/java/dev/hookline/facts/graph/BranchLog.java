package dev.hookline.facts.graph;

import dev.hookline.facts.incremental.Index;
import dev.hookline.facts.incremental.Relation;
import java.time.Instant;
import java.util.List;

/** The pushes to each branch. A merge stands for its push if that push was not reported. */
public final class BranchLog {
  private final Relation<BranchPush> pushes;
  private final Index<String, BranchPush> byBranch;

  BranchLog(PushLog log, Relation<PullRequestHistory> merged) {
    Relation<BranchPush> lost =
        merged.derive(
            request ->
                hasLostPush(request, log) ? List.of(BranchPush.ofMerge(request)) : List.of());
    pushes = log.pushes().plus(lost);
    byBranch = pushes.index(BranchPush::branch, BranchPush.ORDER);
  }

  /** Returns the pushes to a branch, oldest first. */
  public List<BranchPush> to(String branch) {
    return byBranch.get(branch);
  }

  /** Returns the commit of a branch at a time; empty if it is unknown. */
  public String tip(String branch, Instant at) {
    List<BranchPush> toBranch = to(branch);
    int count = Timeline.countUntil(toBranch, BranchPush::at, at);
    return count == 0 ? "" : toBranch.get(count - 1).after();
  }

  /** Returns whether the branch's next push after a time does not start at its known commit. */
  public boolean hasGap(String branch, Instant at) {
    List<BranchPush> toBranch = to(branch);
    int next = Timeline.countUntil(toBranch, BranchPush::at, at);
    return next < toBranch.size() && !toBranch.get(next).before().equals(tip(branch, at));
  }

  Relation<BranchPush> pushes() {
    return pushes;
  }

  /** Returns the earlier pushes to the branch of a push, oldest first. */
  List<BranchPush> before(BranchPush push) {
    return byBranch.before(push.branch(), push);
  }

  static boolean hasLostPush(PullRequestHistory merged, PushLog log) {
    return !merged.sha().isEmpty() && !log.wasPushedTo(merged.latest().baseRef(), merged.sha());
  }
}
