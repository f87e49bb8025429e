package dev.hookline.facts.review;

import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.facts.people.People;
import dev.hookline.model.Review;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reviews of a pull request by other humans, up to its merge or close.
 *
 * @param firstReviewAt the first review or comment while the pull request was ready
 * @param reviews the number of reviews, without comments
 */
public record ReviewTimes(
    ReadyTime ready, @Nullable Instant firstReviewAt, @Nullable Instant approvedAt, long reviews) {

  /**
   * Returns whether a review is by a human who belongs to the project and is not the author. A
   * member of a known team belongs to the project, whatever the provider says.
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

  /** Returns who wrote a review. */
  public static People.Identity reviewerOf(Review review, People people) {
    return people.byId(review.origin().source(), review.reviewerId());
  }

  /** Works out the times from the reviews of a pull request that {@link #counts count}. */
  public static ReviewTimes of(PullRequestHistory request, List<Review> reviews, People people) {
    ReadyTime ready = new ReadyTime(request);
    String author =
        people.byId(request.latest().origin().source(), request.latest().authorId()).person();
    Instant firstReviewAt = null;
    Instant approvedAt = null;
    long count = 0;
    for (Review review : reviews) {
      // A time of receipt may be after the merge, although the review was given before it.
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
