package dev.hookline.facts.review;

import dev.hookline.facts.catalog.WorkingHours;
import dev.hookline.facts.change.Change;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.graph.Timeline;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The lead time of a change and its phases, in seconds. A phase is null if it has not ended yet or
 * was not observed. The phases are never negative and add up to the total, so if a change is
 * deployed before its merge, they end at the deployment.
 *
 * @param codingSeconds the time from the first commit to the merge in which the change was not
 *     ready for review
 * @param pickupSeconds the wait for the first review, or for the merge if nobody reviewed; excludes
 *     time as a draft
 * @param reviewSeconds from the first review to the merge; excludes time as a draft
 * @param deploySeconds from the merge to the deployment
 * @param leadSeconds the total, from the first commit to the deployment
 */
public record LeadTime(
    @Nullable Long codingSeconds,
    @Nullable Long pickupSeconds,
    @Nullable Long reviewSeconds,
    @Nullable Long deploySeconds,
    @Nullable Long leadSeconds,
    Working working) {

  /**
   * The parts of {@code pickupSeconds} and {@code reviewSeconds} that fall within working hours.
   */
  public record Working(@Nullable Long pickupWorkingSeconds, @Nullable Long reviewWorkingSeconds) {
    private static final Working UNKNOWN = new Working(null, null);
  }

  /**
   * Returns the lead time of a direct commit, whose review phases are 0. For a commit from an
   * imported clone, all phases are null, because git does not record when a commit was pushed. A
   * possible squash has only the time from its merge, because its work began at an unknown time.
   */
  public static LeadTime ofCommit(Change change, @Nullable Instant deployedAt) {
    Instant pushedAt = change.mergedAt();
    if (change.namedRequest() == Change.NamedRequest.UNSEEN) {
      Long fromMerge = deployedAt == null ? null : seconds(pushedAt, deployedAt);
      return new LeadTime(null, null, null, fromMerge, null, Working.UNKNOWN);
    }
    Instant startedAt = Timeline.min(Change.writtenAt(change.commits().get(0)), pushedAt);
    if (change.isFromClone()) {
      Long total = deployedAt == null ? null : seconds(startedAt, deployedAt);
      return new LeadTime(null, null, null, null, total, Working.UNKNOWN);
    }
    Instant end = deployedAt == null ? pushedAt : Timeline.min(pushedAt, deployedAt);
    return ofMerged(startedAt, end, 0, 0, new Working(0L, 0L), deployedAt);
  }

  /**
   * Returns the lead time of a pull request, which starts at its first commit or its creation,
   * whichever is earlier.
   */
  public static LeadTime ofRequest(
      PullRequestHistory request,
      @Nullable Instant firstCommitAt,
      ReviewTimes times,
      WorkingHours hours,
      @Nullable Instant deployedAt) {
    Instant createdAt = request.latest().createdAt();
    Instant startedAt = firstCommitAt == null ? createdAt : Timeline.min(firstCommitAt, createdAt);
    Instant mergedAt = request.mergedAt();
    ReadyTime ready = times.ready();
    Instant reviewedAt = times.firstReviewAt();
    if (mergedAt != null) {
      Instant end = deployedAt == null ? mergedAt : Timeline.min(mergedAt, deployedAt);
      Instant pickedUpAt = reviewedAt == null ? end : Timeline.min(reviewedAt, end);
      long pickup = ready.secondsUntil(pickedUpAt);
      long workingPickup = ready.workingSecondsUntil(pickedUpAt, hours);
      Working working =
          new Working(workingPickup, ready.workingSecondsUntil(end, hours) - workingPickup);
      LeadTime time =
          ofMerged(startedAt, end, pickup, ready.secondsUntil(end) - pickup, working, deployedAt);
      return ready.isStartKnown()
          ? time
          : new LeadTime(
              null, null, null, time.deploySeconds(), time.leadSeconds(), Working.UNKNOWN);
    }
    if (reviewedAt != null && ready.isStartKnown()) {
      long pickup = ready.secondsUntil(reviewedAt);
      Working working = new Working(ready.workingSecondsUntil(reviewedAt, hours), null);
      return new LeadTime(
          seconds(startedAt, reviewedAt) - pickup, pickup, null, null, null, working);
    }
    Instant readyAt = ready.firstReadyAt();
    return new LeadTime(
        readyAt == null ? null : seconds(startedAt, readyAt),
        null,
        null,
        null,
        null,
        Working.UNKNOWN);
  }

  private static LeadTime ofMerged(
      Instant startedAt,
      Instant end,
      long pickup,
      long review,
      Working working,
      @Nullable Instant deployedAt) {
    long untilMerge = seconds(startedAt, end);
    long coding = untilMerge - pickup - review;
    if (deployedAt == null) {
      return new LeadTime(coding, pickup, review, null, null, working);
    }
    long total = seconds(startedAt, deployedAt);
    return new LeadTime(coding, pickup, review, total - untilMerge, total, working);
  }

  private static long seconds(Instant from, Instant until) {
    return Math.max(0, until.getEpochSecond() - from.getEpochSecond());
  }
}
