package dev.hookline.facts.graph;

import dev.hookline.model.Commit;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * A push to a branch, with its commits.
 *
 * @param before the branch's commit before the push; empty if the branch is new or that commit is
 *     unknown
 * @param after the branch's commit afterwards; never empty
 * @param commits the commits that the push event lists, oldest first
 * @param sequence the position among pushes that have the same timestamp
 */
public record BranchPush(
    String branch,
    Instant at,
    String before,
    String after,
    boolean created,
    boolean forced,
    boolean unprotected,
    boolean onDefaultBranch,
    boolean byBot,
    List<Commit> commits,
    long sequence) {

  /** The order in which pushes happened. */
  public static final Comparator<BranchPush> ORDER =
      Comparator.comparing(BranchPush::at)
          .thenComparingLong(BranchPush::sequence)
          .thenComparing(BranchPush::after);

  /**
   * Creates the push that must have happened when a pull request was merged. It sorts after any
   * reported push with the same timestamp.
   */
  static BranchPush ofMerge(PullRequestHistory request) {
    return new BranchPush(
        request.latest().baseRef(),
        request.end(),
        "",
        request.sha(),
        false,
        false,
        false,
        false,
        false,
        List.of(),
        Integer.MAX_VALUE + request.latest().number());
  }

  /** Returns the position of a commit in {@link #commits}; -1 if the push does not list it. */
  public int positionOf(String sha) {
    int position = commits.size() - 1;
    while (position >= 0 && !commits.get(position).sha().equals(sha)) {
      position--;
    }
    return position;
  }

  BranchPush withSequence(long place) {
    return new BranchPush(
        branch,
        at,
        before,
        after,
        created,
        forced,
        unprotected,
        onDefaultBranch,
        byBot,
        commits,
        place);
  }
}
