package dev.hookline.facts.review;

import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.facts.people.People;
import dev.hookline.model.Review;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The times and the number of a pull request's reviews, counting only those by humans other than
 * the author, up to the merge or close.
 *
 * @param firstReviewAt the first review or comment while the pull request was ready for review
 * @param reviews the number of reviews, without comments
 */
public record ReviewTimes(ReadyTime ready, @Nullable Instant firstReviewAt, long reviews) {

  /**
   * Returns whether a review counts for the metrics. It must not be deleted, and the reviewer must
   * be a human other than the author. If the provider marks the reviewer as outside the
   * organisation, the review counts only if the reviewer is in one of its teams, or joins one
   * later.
   */
  public static boolean counts(Review review, People people) {
    if (review.deleted()
        || review.isByAuthor()
        || review.reviewerIsBot()
        || review.reviewerId().isEmpty()) {
      return false;
    }
    People.Identity reviewer = reviewerOf(review, people);
    boolean isOutsider =
        review.isByOutsider() && !people.isColleague(reviewer, review.submittedAt());
    return reviewer.kind().equals("human") && !isOutsider;
  }

  public static People.Identity reviewerOf(Review review, People people) {
    return people.byId(review.origin().source(), review.reviewerId());
  }

  /** Computes the review times of a pull request from all its reviews and comments. */
  public static ReviewTimes of(PullRequestHistory request, List<Review> reviews, People people) {
    ReadyTime ready = new ReadyTime(request);
    Instant firstReviewAt = null;
    long count = 0;
    for (Review review : reviews) {
      if (review.kind().equals(Review.VERDICT) || !countsFor(request, review, people)) {
        continue;
      }
      Instant at = timeOf(review, request);
      if (ready.includes(at) && (firstReviewAt == null || at.isBefore(firstReviewAt))) {
        firstReviewAt = at;
      }
      count += review.kind().equals("review") ? 1 : 0;
    }
    return new ReviewTimes(ready, firstReviewAt, count);
  }

  /**
   * Returns whether a review {@link #counts}, was given before the merge or close, and does not
   * come from another account of the author.
   */
  static boolean countsFor(PullRequestHistory request, Review review, People people) {
    String author =
        people.byId(request.latest().origin().source(), request.latest().authorId()).person();
    return counts(review, people)
        && !timeOf(review, request).isAfter(request.end())
        && !reviewerOf(review, people).person().equals(author);
  }

  /**
   * Returns when a review was given. If it is dated by the receipt of its webhook, it can appear to
   * follow the merge although it preceded it.
   */
  static Instant timeOf(Review review, PullRequestHistory request) {
    return review.precedesClose()
        ? Timeline.min(review.submittedAt(), request.end())
        : review.submittedAt();
  }
}
