package dev.hookline.facts.review;

import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.facts.people.People;
import dev.hookline.model.Participants;
import dev.hookline.model.PullRequestChange;
import dev.hookline.model.Review;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether a pull request is approved, and otherwise whose turn it is to act on it.
 *
 * <p>It is approved while the latest verdict of at least one reviewer is an approval, and that of
 * none is a request for changes.
 *
 * <p>It is the reviewers' turn first. A review or comment that does not approve passes the turn to
 * the author. A push or a review request passes it back, and so does a reply by the author unless a
 * reviewer has requested changes.
 *
 * @param approvedAt since when it is approved; null if it is not, or was not when it was merged or
 *     closed
 * @param nextActor {@code author} or {@code reviewers}; null if the pull request waits for nobody
 * @param waitingSince when the current turn began
 * @param lastActivityAt the last update, review or comment
 * @param requestedReviewerLogins the requested reviewers who have not reviewed since the request
 * @param knowsRequests false if no event lists the requested reviewers and teams
 */
public record ReviewTurn(
    @Nullable Instant approvedAt,
    @Nullable String nextActor,
    @Nullable Instant waitingSince,
    @Nullable Instant lastActivityAt,
    List<String> requestedReviewerLogins,
    List<String> requestedTeams,
    boolean knowsRequests) {

  private static final String AUTHOR = "author";
  private static final String REVIEWERS = "reviewers";

  /** Returns the value for a pull request that waits for nobody, such as a draft. */
  public static ReviewTurn ofNobody(@Nullable Instant approvedAt) {
    return new ReviewTurn(approvedAt, null, null, null, List.of(), List.of(), false);
  }

  /** Determines the current turn by replaying a pull request's states, reviews and comments. */
  public static ReviewTurn of(
      PullRequestHistory request, ReadyTime ready, List<Review> reviews, People people) {
    NavigableMap<Instant, String> turns = turnsOfReviewers(request.states());
    Map<String, String> verdictByReviewer = new HashMap<>();
    Collection<String> verdicts = verdictByReviewer.values();
    Instant approvedAt = null;
    Instant approvedUntil = Instant.MIN;
    for (Review review :
        reviews.stream().sorted(Comparator.comparing(Review::submittedAt)).toList()) {
      Instant at = ReviewTimes.timeOf(review, request);
      if (review.resetsApprovals() && !at.isAfter(request.end())) {
        verdicts.removeIf("approved"::equals);
      } else if (ReviewTimes.countsFor(request, review, people)) {
        if (!review.state().equals("commented")) {
          verdictByReviewer.put(review.reviewerId(), review.state());
        }
        if (!review.state().equals("approved") && !review.kind().equals(Review.VERDICT)) {
          turns.put(at, AUTHOR);
        }
      } else if (review.isByAuthor()
          && !review.deleted()
          && !verdicts.contains("changes_requested")) {
        turns.put(at, REVIEWERS);
      }
      boolean isApproved = verdicts.contains("approved") && !verdicts.contains("changes_requested");
      if (isApproved && approvedAt == null) {
        approvedAt = at;
      } else if (!isApproved && approvedAt != null) {
        approvedAt = null;
        approvedUntil = at;
      }
    }

    Instant since = ready.readySince();
    if (!ready.isStartKnown() && request.latest().createdAt().equals(since)) {
      since = firstSignOfWaiting(request, reviews, people);
    }
    if (since == null || approvedAt != null) {
      return ofNobody(approvedAt);
    }
    since = Timeline.max(since, approvedUntil);
    String actor = REVIEWERS;
    for (Map.Entry<Instant, String> turn : turns.tailMap(since).entrySet()) {
      if (!turn.getValue().equals(actor)) {
        actor = turn.getValue();
        since = turn.getKey();
      }
    }
    Participants participants = request.latest().participants();
    return new ReviewTurn(
        /* approvedAt= */ null,
        actor,
        since,
        Stream.concat(
                request.states().stream().map(PullRequestChange::at),
                reviews.stream().map(Review::submittedAt))
            .reduce(since, Timeline::max),
        stillRequested(request, reviews, people),
        participants.requestedTeams(),
        participants.knowsRequests());
  }

  /**
   * Returns the time of the first review request or request for changes, or null. This is needed if
   * Hookline missed the opening of a pull request: it may then have missed an approval too, so it
   * treats the pull request as waiting only from this time on.
   */
  private static @Nullable Instant firstSignOfWaiting(
      PullRequestHistory request, List<Review> reviews, People people) {
    return Stream.concat(
            request.states().stream()
                .filter(state -> state.action().equals("review_requested"))
                .map(PullRequestChange::at),
            reviews.stream()
                .filter(review -> review.state().equals("changes_requested"))
                .filter(review -> ReviewTimes.countsFor(request, review, people))
                .map(Review::submittedAt))
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  /** Returns the times at which a push or a review request passed the turn to the reviewers. */
  private static NavigableMap<Instant, String> turnsOfReviewers(List<PullRequestChange> states) {
    NavigableMap<Instant, String> turns = new TreeMap<>();
    for (int i = 1; i < states.size(); i++) {
      PullRequestChange state = states.get(i);
      if (state.action().equals("review_requested")
          || !state.headSha().equals(states.get(i - 1).headSha())) {
        turns.put(state.at(), REVIEWERS);
      }
    }
    return turns;
  }

  /**
   * Returns the requested reviewers who have not reviewed yet. The provider's list is only updated
   * by the next pull request event, so anyone who reviewed after the last such event is removed
   * here.
   */
  private static List<String> stillRequested(
      PullRequestHistory request, List<Review> reviews, People people) {
    List<String> logins =
        new ArrayList<>(request.latest().participants().requestedReviewerLogins());
    for (Review review : reviews) {
      if (review.kind().equals("review")
          && request.states().stream()
              .allMatch(state -> state.at().isBefore(review.submittedAt()))) {
        logins.remove(ReviewTimes.reviewerOf(review, people).login());
      }
    }
    return List.copyOf(logins);
  }
}
