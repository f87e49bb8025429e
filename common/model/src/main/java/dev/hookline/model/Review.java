package dev.hookline.model;

import java.time.Instant;

/**
 * A review of a pull request, or a comment on it.
 *
 * @param number number of the pull request
 * @param kind review, review_comment (on the code) or comment
 * @param id the provider's id of the review or comment
 * @param precedesClose whether the review is known to precede the merge or close, even if {@code
 *     submittedAt} is later; set only if the provider sends no time, so that {@code submittedAt} is
 *     the time of receipt
 * @param reviewerId account that wrote it; empty if it was deleted
 * @param reviewerIsBot whether the provider calls that account a bot
 * @param isByAuthor whether that account opened the pull request
 * @param isByOutsider whether the repository is public, and that account has no association with it
 * @param state approved, changes_requested, commented or dismissed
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

  public Review {
    kind = Limits.text(kind);
    reviewerId = Limits.id(reviewerId);
    state = Limits.text(state);
  }
}
