package dev.hookline.facts.review;

import dev.hookline.facts.graph.Timeline;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A lead time and its parts, in seconds. A part is null until it has ended. The parts end at the
 * deployment at the latest, are never negative, and add up to the total.
 *
 * @param coding before the merge, while it was not ready for review
 * @param pickup ready, until the first review or else the merge
 * @param review ready, from the first review to the merge
 * @param deploy from the merge to the deployment
 */
public record LeadTime(
    @Nullable Long coding,
    @Nullable Long pickup,
    @Nullable Long review,
    @Nullable Long deploy,
    @Nullable Long total) {

  /** Returns the lead time of a direct commit, which waits for no review. */
  public static LeadTime ofCommit(
      Instant startedAt, Instant pushedAt, @Nullable Instant deployedAt) {
    return ofMerged(
        startedAt,
        deployedAt == null ? pushedAt : Timeline.min(pushedAt, deployedAt),
        0,
        0,
        deployedAt);
  }

  /** Returns a lead time whose parts are not known. */
  public static LeadTime withoutParts(Instant startedAt, @Nullable Instant deployedAt) {
    return new LeadTime(
        null, null, null, null, deployedAt == null ? null : seconds(startedAt, deployedAt));
  }

  /** Returns the lead time of a pull request that started at or before its creation. */
  public static LeadTime ofRequest(
      Instant startedAt,
      ReviewTimes times,
      @Nullable Instant mergedAt,
      @Nullable Instant deployedAt) {
    ReadyTime ready = times.ready();
    Instant reviewedAt = times.firstReviewAt();
    if (mergedAt != null) {
      Instant end = deployedAt == null ? mergedAt : Timeline.min(mergedAt, deployedAt);
      long pickup = ready.secondsUntil(reviewedAt == null ? end : Timeline.min(reviewedAt, end));
      return ofMerged(startedAt, end, pickup, ready.secondsUntil(end) - pickup, deployedAt);
    }
    if (reviewedAt != null) {
      long pickup = ready.secondsUntil(reviewedAt);
      return new LeadTime(seconds(startedAt, reviewedAt) - pickup, pickup, null, null, null);
    }
    Instant readyAt = ready.firstReadyAt();
    return new LeadTime(
        readyAt == null ? null : seconds(startedAt, readyAt), null, null, null, null);
  }

  private static LeadTime ofMerged(
      Instant startedAt, Instant end, long pickup, long review, @Nullable Instant deployedAt) {
    long untilMerge = seconds(startedAt, end);
    long coding = untilMerge - pickup - review;
    if (deployedAt == null) {
      return new LeadTime(coding, pickup, review, null, null);
    }
    long total = seconds(startedAt, deployedAt);
    return new LeadTime(coding, pickup, review, total - untilMerge, total);
  }

  private static long seconds(Instant from, Instant until) {
    return Math.max(0, until.getEpochSecond() - from.getEpochSecond());
  }
}
