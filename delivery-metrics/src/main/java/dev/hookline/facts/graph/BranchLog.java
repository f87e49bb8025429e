package dev.hookline.facts.graph;

import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.facts.incremental.Index;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.Commit;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pushes to each branch of a repository, in time order. If the push for a merged pull request
 * was never reported, it is inferred from the merge.
 */
public final class BranchLog {
  private static final Pattern MERGE_OF_BRANCH =
      Pattern.compile("Merge '?(?:origin/|upstream/)?([^ ']+)'?(?: into \\S+)?");
  private static final Pattern MERGE_OF_REQUESTS =
      Pattern.compile("Merge #\\d[\\d#, ]*(?::.*| (?:from|into) \\S+)?");

  private final CloneObjects git;
  private final Patterns mergeSubjects;
  private final Relation<BranchPush> pushes;
  private final Index<String, BranchPush> byBranch;

  BranchLog(
      PushLog log, Relation<PullRequestHistory> merged, CloneObjects git, Patterns mergeSubjects) {
    this.git = git;
    this.mergeSubjects = mergeSubjects;
    Relation<BranchPush> lost =
        merged.derive(
            request ->
                hasLostPush(request, log) ? List.of(BranchPush.ofMerge(request)) : List.of());
    pushes = log.pushes().plus(lost);
    byBranch = pushes.index(BranchPush::branch, BranchPush.ORDER);
  }

  /** Returns the first push to a branch, or null. */
  public @Nullable BranchPush first(String branch) {
    return byBranch.first(branch);
  }

  /** Returns the pushes to a branch at or before a time, newest first. */
  public Stream<BranchPush> until(String branch, Instant at) {
    return byBranch.before(branch, push -> push.at().isAfter(at));
  }

  /** Returns the pushes to a branch after a time, oldest first. */
  public Stream<BranchPush> after(String branch, Instant at) {
    return byBranch.from(branch, push -> push.at().isAfter(at));
  }

  /** Returns the pushes to the same branch that precede the given push, newest first. */
  public Stream<BranchPush> before(BranchPush push) {
    return byBranch.before(push.branch(), other -> BranchPush.ORDER.compare(other, push) >= 0);
  }

  /** Returns the tip commit of a branch at the given time; empty if it is unknown. */
  public String tip(String branch, Instant at) {
    return until(branch, at).findFirst().map(BranchPush::after).orElse("");
  }

  /**
   * Returns whether a push may be missing around the given time. That is the case if the branch's
   * next push does not start at the commit where the previous push ended.
   */
  public boolean hasGap(String branch, Instant at) {
    return after(branch, at).limit(1).anyMatch(next -> !next.before().equals(tip(branch, at)));
  }

  /**
   * Returns whether a commit is a merge commit. If its parents are unknown, this is guessed from
   * its subject.
   */
  public boolean isMerge(Commit commit) {
    List<String> parents =
        commit.parents().isEmpty() ? git.parents(commit.sha()) : commit.parents();
    if (!parents.isEmpty()) {
      return parents.size() > 1;
    }
    Patterns.Decision decision = mergeSubjects.decide(List.of(commit.subject()));
    Matcher merge = MERGE_OF_BRANCH.matcher(commit.subject());
    return decision.decidedBy() == DecidedBy.NOBODY
        ? MERGE_OF_REQUESTS.matcher(commit.subject()).matches()
            || (merge.matches() && first(merge.group(1)) != null)
        : decision.matches();
  }

  Relation<BranchPush> pushes() {
    return pushes;
  }

  static boolean hasLostPush(PullRequestHistory merged, PushLog log) {
    return !merged.sha().isEmpty() && !log.wasPushedTo(merged.latest().baseRef(), merged.sha());
  }
}
