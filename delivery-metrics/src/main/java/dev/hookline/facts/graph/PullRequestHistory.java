package dev.hookline.facts.graph;

import dev.hookline.model.PullRequest;
import dev.hookline.model.PullRequestChange;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pull request with its earlier states.
 *
 * @param states its states, oldest first
 * @param mergedAt when it was merged, as reported or inferred from a push; null if it is not merged
 * @param sha its merge commit; empty if there is none or it is unknown
 * @param isShaGuessed whether the merge commit was guessed from the time of a push or the subject
 *     of a commit
 */
public record PullRequestHistory(
    PullRequest latest,
    List<PullRequestChange> states,
    @Nullable Instant mergedAt,
    String sha,
    boolean isShaGuessed) {

  static final Comparator<PullRequestHistory> BY_NUMBER =
      Comparator.comparingLong((PullRequestHistory request) -> request.latest().number())
          .thenComparingLong(request -> request.latest().id());

  /** Sorts merged pull requests by merge time, oldest first, and then by number. */
  public static final Comparator<PullRequestHistory> BY_MERGE =
      Comparator.comparing(PullRequestHistory::end).thenComparing(BY_NUMBER);

  /** Returns whether the pull request's head branch is in another repository. */
  public boolean isFromFork() {
    return latest.headRepoId() != latest.repoId();
  }

  /**
   * Returns the branch name under which the pull request's commits are pushed. For a fork, this is
   * the name from {@link #forkBranch}.
   */
  public String branch() {
    return isFromFork() ? forkBranch(latest.number()) : latest.headRef();
  }

  /**
   * Returns the branch name, such as {@code pull/12/head}, that an import uses for the commits of a
   * pull request from a fork.
   */
  public static String forkBranch(long number) {
    return "pull/" + number + "/head";
  }

  /** Returns when the pull request was merged or closed; {@link Instant#MAX} while it is open. */
  public Instant end() {
    if (mergedAt != null) {
      return mergedAt;
    }
    Instant closedAt = latest.closedAt();
    return closedAt == null || latest.state().equals("open") ? Instant.MAX : closedAt;
  }

  /** Returns when the pull request was merged or closed; null while it is open. */
  public @Nullable Instant closedAt() {
    return latest.state().equals("open") && mergedAt != null ? mergedAt : latest.closedAt();
  }

  /**
   * Returns whether the merge was guessed from a commit's subject, while the provider's events
   * still show the pull request as open.
   */
  public boolean isMergeGuessed() {
    return isShaGuessed && latest.state().equals("open");
  }

  PullRequestHistory withMerge(Instant at, String mergeCommit, boolean isGuessed) {
    return new PullRequestHistory(latest, states, at, mergeCommit, isGuessed);
  }
}
