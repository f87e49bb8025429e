package dev.hookline.model;

import java.time.Instant;

/**
 * A review of a pull request, or a comment on it.
 *
 * @param number number of the pull request
 * @param kind {@code review}, {@code review_comment} (on the code), {@code comment} or {@link
 *     #VERDICT}
 * @param id the provider's id of the review or comment
 * @param precedesClose whether this approval is known to precede the merge or close, even if {@code
 *     submittedAt} is later. Set only if the webhook has no timestamp, so that {@code submittedAt}
 *     is the time of receipt.
 * @param reviewerId account that wrote it; empty if the account was deleted
 * @param reviewerIsBot whether the provider calls that account a bot
 * @param isByAuthor whether that account opened the pull request
 * @param isByOutsider whether the repository is public, and that account has no association with it
 * @param state {@code approved}, {@code changes_requested}, {@code commented} or {@code dismissed}
 */
public record Review(
    Origin origin,
    long repoId,
    long number,
    String kind,
    long id,
    Instant submittedAt,
    boolean precedesClose,
    String reviewerId,
    boolean reviewerIsBot,
    boolean isByAuthor,
    boolean isByOutsider,
    String state,
    boolean deleted)
    implements RepositoryObject {

  /**
   * The kind of a row that gives or withdraws an approval, but does not count as a review. Without
   * a reviewer, it withdraws all approvals.
   */
  public static final String VERDICT = "verdict";

  public Review {
    kind = Limits.text(kind);
    reviewerId = Limits.id(reviewerId);
    state = Limits.text(state);
  }

  public boolean resetsApprovals() {
    return kind.equals(VERDICT) && reviewerId.isEmpty();
  }
}
