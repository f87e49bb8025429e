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
public record ReviewTimes(
    ReadyTime ready, @Nullable Instant firstReviewAt, @Nullable Instant approvedAt, long reviews) {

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

  /**
   * Computes the review times of a pull request. The caller must pass only reviews that {@link
   * #counts count} for the metrics.
   */
  public static ReviewTimes of(PullRequestHistory request, List<Review> reviews, People people) {
    ReadyTime ready = new ReadyTime(request);
    String author =
        people.byId(request.latest().origin().source(), request.latest().authorId()).person();
    Instant firstReviewAt = null;
    Instant approvedAt = null;
    long count = 0;
    for (Review review : reviews) {
      // If a review is dated by the receipt of its webhook, it can appear to follow the merge
      // although it preceded it.
      Instant at =
          review.precedesClose()
              ? Timeline.min(review.submittedAt(), request.end())
              : review.submittedAt();
      if (at.isAfter(request.end()) || reviewerOf(review, people).person().equals(author)) {
        continue;
      }
      if (ready.includes(at) && (firstReviewAt == null || at.isBefore(firstReviewAt))) {
        firstReviewAt = at;
      }
      if (review.state().equals("approved") && (approvedAt == null || at.isBefore(approvedAt))) {
        approvedAt = at;
      }
      count += review.kind().equals("review") ? 1 : 0;
    }
    return new ReviewTimes(ready, firstReviewAt, approvedAt, count);
  }
}
