package dev.hookline.reports.trace;

import dev.hookline.clients.Numbers;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.trace.TimelineBuilder.Label;
import dev.hookline.reports.trace.TimelineBuilder.Period;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Adds the reviews and the CI runs of a change to its timeline, as one row of bars for the reviews
 * and one for the runs.
 */
final class ActivityLaneBuilder {
  /**
   * The timeline lists only this many of the first reviews as steps, and this many of the last. The
   * same limit applies to CI runs.
   */
  private static final int LISTED_AT_EACH_END = 5;

  private record Activity(Period period, Label label) {}

  private final TimelineBuilder timeline;
  private final Wording wording;

  ActivityLaneBuilder(TimelineBuilder timeline, Wording wording) {
    this.timeline = timeline;
    this.wording = wording;
  }

  void addReviews(List<ResultRow> reviews, Map<String, String> logins) {
    List<Activity> activities = reviews.stream().map(row -> review(row, logins)).toList();
    String detail =
        join(
            count(activities, "good", "approved"),
            count(activities, "warning", "asked for changes"));
    addLane(
        "reviews", new Label("Reviews", detail), "review", activities, ResultRow.total(reviews));
  }

  void addRuns(List<ResultRow> runs) {
    List<Activity> activities = runs.stream().map(this::run).toList();
    String detail = join(count(activities, "good", "passed"), count(activities, "bad", "failed"));
    addLane("runs", new Label("CI runs", detail), "CI run", activities, ResultRow.total(runs));
  }

  private void addLane(
      String kind, Label label, String noun, List<Activity> activities, long total) {
    if (activities.isEmpty()) {
      return;
    }
    List<Period> periods = activities.stream().map(Activity::period).toList();
    timeline.addLane(kind, label, Numbers.count((double) total), false, periods);
    for (int i = 0; i < activities.size(); i++) {
      if (i < LISTED_AT_EACH_END || i >= activities.size() - LISTED_AT_EACH_END) {
        timeline.addStep(periods.get(i).from(), periods.get(i).level(), activities.get(i).label);
      }
    }
    long omitted = total - 2 * LISTED_AT_EACH_END;
    if (omitted > 0) {
      String limit = " Only the first " + activities.size() + " are drawn and tallied.";
      timeline.addNote(
          "The steps leave out %s of %s.%s"
              .formatted(
                  Numbers.count((double) omitted),
                  Cell.count(total, noun),
                  total > activities.size() ? limit : ""));
    }
  }

  /**
   * Counts the reviews or CI runs with a colour level such as {@code good}, and returns a text such
   * as "3 passed". The text is empty if there are none.
   */
  private static String count(List<Activity> activities, String level, String verb) {
    long count =
        activities.stream().filter(activity -> activity.period.level().equals(level)).count();
    return count == 0 ? "" : count + " " + verb;
  }

  private static String join(String first, String second) {
    return first + (first.isEmpty() || second.isEmpty() ? "" : ", ") + second;
  }

  private Activity review(ResultRow review, Map<String, String> logins) {
    TracePage.Status status =
        switch (review.text("state")) {
          case "approved" -> new TracePage.Status("Approved", "good");
          case "changes_requested" -> new TracePage.Status("Changes requested", "warning");
          case "dismissed" -> new TracePage.Status("Review, later dismissed", "");
          default -> new TracePage.Status("Reviewed", "");
        };
    Instant at = review.time("submitted_at");
    String login = logins.get(review.text("person"));
    return new Activity(
        new Period(at, at, status.level(), status.text() + ", " + wording.time(at)),
        new Label(status.text(), login == null ? "" : "by " + login));
  }

  /**
   * Converts a CI run into an activity. An unfinished run is drawn as a point in time rather than
   * as ongoing, because its final event may never arrive.
   */
  private Activity run(ResultRow run) {
    Instant from = run.time("started_at");
    Instant to = run.time("finished_at", "started_at");
    String conclusion = run.text("conclusion");
    String level =
        switch (conclusion) {
          case "success" -> "good";
          case "failure", "timed_out", "startup_failure" -> "bad";
          default -> "";
        };
    String outcome =
        switch (conclusion) {
          case "" -> "no result yet";
          case "success" -> "passed in " + Wording.duration(from, to);
          case "failure" -> "failed after " + Wording.duration(from, to);
          default -> conclusion.replace('_', ' ');
        };
    String detail =
        outcome + (run.number("attempt") == 1 ? "" : ", attempt " + run.text("attempt"));
    String name = "Run of " + run.text("workflow");
    return new Activity(
        new Period(from, to, level, name + ", " + wording.time(from) + ": " + detail),
        new Label(name, detail, Wording.url(run)));
  }
}
