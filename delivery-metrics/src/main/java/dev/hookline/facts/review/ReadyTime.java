package dev.hookline.facts.review;

import dev.hookline.facts.catalog.WorkingHours;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.model.PullRequestChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The periods in which a pull request was ready for review, meaning open and not a draft. */
public final class ReadyTime {
  private record Span(Instant from, Instant until) {}

  private final List<Span> spans = new ArrayList<>();
  private final boolean isStartKnown;

  /**
   * Derives the periods from the states of a pull request between its creation and its merge or
   * close.
   */
  public ReadyTime(PullRequestHistory request) {
    Instant end = request.end();
    Instant since = Timeline.min(request.latest().createdAt(), end);
    boolean isReady = !wasOpenedAsDraft(request);
    isStartKnown = !isReady || wasOpeningSeen(request);
    for (PullRequestChange state : request.states()) {
      // Clamp the time, because leaving the draft state is dated by the pull request's last update,
      // which may be later.
      Instant at = Timeline.max(since, Timeline.min(state.at(), end));
      boolean isNowReady = state.state().equals("open") && !state.draft();
      if (isReady != isNowReady) {
        if (isReady) {
          spans.add(new Span(since, at));
        }
        since = at;
        isReady = isNowReady;
      }
    }
    if (isReady) {
      spans.add(new Span(since, end));
    } else if (spans.isEmpty() && request.mergedAt() != null) {
      spans.add(new Span(end, end));
    }
  }

  /**
   * Returns whether it is known when the pull request became ready for review. This is false if it
   * was already ready before the first event that Hookline received about it.
   */
  boolean isStartKnown() {
    return isStartKnown;
  }

  /** Returns when the pull request first became ready; null if it never did, or that is unknown. */
  public @Nullable Instant firstReadyAt() {
    return spans.isEmpty() || !isStartKnown ? null : spans.get(0).from();
  }

  /** Returns since when the pull request has been ready; null if it is a draft or has ended. */
  @Nullable Instant readySince() {
    Span last = spans.isEmpty() ? null : spans.get(spans.size() - 1);
    return last != null && last.until().equals(Instant.MAX) ? last.from() : null;
  }

  boolean includes(Instant at) {
    return spans.stream().anyMatch(span -> !at.isBefore(span.from()) && !at.isAfter(span.until()));
  }

  /** Returns for how many seconds the pull request was ready before a time. */
  long secondsUntil(Instant at) {
    long seconds = 0;
    for (Span span : spans) {
      if (span.from().isBefore(at)) {
        seconds += Timeline.min(span.until(), at).getEpochSecond() - span.from().getEpochSecond();
      }
    }
    return seconds;
  }

  /** Returns the part of {@link #secondsUntil} that is working time. */
  long workingSecondsUntil(Instant at, WorkingHours hours) {
    return spans.stream()
        .mapToLong(span -> hours.secondsBetween(span.from(), Timeline.min(span.until(), at)))
        .sum();
  }

  private static boolean wasOpeningSeen(PullRequestHistory request) {
    return request.states().isEmpty()
        || request.states().stream().anyMatch(state -> state.action().equals("opened"));
  }

  private static boolean wasOpenedAsDraft(PullRequestHistory request) {
    if (request.states().isEmpty()) {
      return request.latest().draft() && request.mergedAt() == null;
    }
    PullRequestChange first = request.states().get(0);
    return first.action().equals("ready_for_review")
        || (first.draft()
            && !first.action().equals("converted_to_draft")
            && !first.state().equals("merged"));
  }
}
