package dev.hookline.reports.trace;

import dev.hookline.clients.Numbers;
import dev.hookline.facts.catalog.WorkingHours;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.trace.TimelineBuilder.Label;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Splits the lead time of a change into phases: coding, the wait for the first review, and the
 * review, followed by one wait per service from the merge to its deployment.
 */
final class ChangeWaits {

  /**
   * One phase of the lead time.
   *
   * @param phrase completes the sentence "it waited longest ..."; empty for coding, which does not
   *     count as waiting
   * @param to null while the phase has not ended
   * @param seconds the duration of the phase. It can differ from the span between {@code from} and
   *     {@code to}, because time spent as a draft counts as coding
   * @param workingSeconds the part within the working hours; equal to {@code seconds} for coding
   *     and for a direct commit
   */
  record Wait(
      String kind,
      Label label,
      String phrase,
      Instant from,
      @Nullable Instant to,
      long seconds,
      long workingSeconds) {
    /**
     * Formats how much of this wait lies within working hours, such as "27 working min". Returns an
     * empty string if all of it does.
     */
    String workingTime() {
      return workingSeconds < seconds ? Numbers.workingDuration((double) workingSeconds) : "";
    }

    boolean isDeployment() {
      return kind.equals("deploy");
    }
  }

  private final List<Wait> waits = new ArrayList<>();
  private final ChangeStatus status;
  private final Instant now;
  private Instant previousEnd;

  private ChangeWaits(ChangeStatus status, Instant now) {
    this.status = status;
    this.now = now;
    this.previousEnd = status.startedAt();
  }

  static List<Wait> of(ChangeStatus status, Instant now) {
    ChangeWaits builder = new ChangeWaits(status, now);
    if (status.pullRequest().exists()) {
      builder.addPullRequest(status.pullRequest());
    } else {
      builder.add("coding", new Label("Coding", "written → pushed"), "", status.endedAt());
    }
    if (status.change().exists()) {
      builder.addDeployments(status.change().time("merged_at"));
    }
    return builder.waits;
  }

  /** Returns the longest phase other than coding, or null if the change never waited. */
  static @Nullable Wait longest(List<Wait> waits) {
    return waits.stream()
        .filter(wait -> !wait.kind().equals("coding") && wait.seconds() > 0)
        .max(Comparator.comparingLong(Wait::seconds))
        .orElse(null);
  }

  private void addPullRequest(ResultRow pullRequest) {
    Instant end = status.endedAt();
    String outcome = status.change().exists() ? "merged" : "closed";
    String last = end == null ? "now" : outcome;
    Instant ready = pullRequest.timeOrNull("ready_at");
    Instant reviewed = pullRequest.timeOrNull("first_review_at");
    String first =
        status.startedAt().equals(pullRequest.timeOrNull("first_commit_at"))
            ? "first commit"
            : "opened";
    if (ready == null) {
      String name = status.mayHaveUnseenReviews() ? "Coding and review" : "Coding";
      add("coding", new Label(name, first + " → " + last), "", end);
      return;
    }
    add("coding", new Label("Coding", first + " → ready"), "", ready);
    if (reviewed != null) {
      add(
          "pickup",
          new Label("Wait for the first review", "ready → first review"),
          "for the first review",
          reviewed);
    }
    if (end == null && pullRequest.isTrue("draft")) {
      String since = reviewed == null ? "ready" : "first review";
      Label label = new Label("Review, then a draft again", since + " → now");
      add("coding", label, "", null);
    } else if (reviewed == null) {
      String phrase =
          last.equals("merged") ? "for the merge, without a review" : "for the first review";
      add(
          "pickup",
          new Label("Wait for the first review", "ready → " + last + ", no review"),
          phrase,
          end);
    } else {
      add("review", new Label("In review", "first review → " + last), "in review", end);
    }
  }

  /**
   * Adds a phase from the end of the previous phase to {@code until}, which is null if the phase is
   * ongoing. The phase never ends before it starts.
   */
  private void add(String kind, Label label, String phrase, @Nullable Instant until) {
    Instant to = until == null ? null : Collections.max(List.of(previousEnd, until));
    long seconds =
        to != null && status.row().has(kind + "_seconds")
            ? status.row().number(kind + "_seconds")
            : Wording.seconds(previousEnd, Objects.requireNonNullElse(to, now));
    long working = kind.equals("coding") ? seconds : workingSeconds(kind, previousEnd, to);
    waits.add(new Wait(kind, label, phrase, previousEnd, to, seconds, working));
    previousEnd = to == null ? previousEnd : to;
  }

  private long workingSeconds(String kind, Instant from, @Nullable Instant to) {
    ResultRow row = status.pullRequest();
    Instant until = Objects.requireNonNullElse(to, now);
    if (!row.exists()) {
      return Wording.seconds(from, until);
    }
    if (to != null && row.has(kind + "_working_seconds")) {
      return row.number(kind + "_working_seconds");
    }
    WorkingHours hours =
        new WorkingHours(
            row.text("work_timezone"),
            row.number("work_days"),
            row.number("work_start_seconds"),
            row.number("work_day_seconds"));
    return hours.secondsBetween(from, until);
  }

  private void addDeployments(Instant mergedAt) {
    String merged = status.mergeVerb();
    for (ResultRow deployment : status.deployments()) {
      Instant to = Collections.max(List.of(mergedAt, deployment.time("live_at")));
      addDeployment(
          deployment.text("service"),
          merged + " → live",
          ListItemFactory.link(deployment),
          mergedAt,
          to);
    }
    status.pendingServices().stream()
        .limit(FactQueries.MAX_LISTED)
        .forEach(
            service -> addDeployment(service, merged + " → now, not live yet", "", mergedAt, null));
  }

  private void addDeployment(
      String service, String detail, String link, Instant from, @Nullable Instant to) {
    Label label = new Label("Deployment of " + service, detail, link);
    long seconds = Wording.seconds(from, to == null ? now : to);
    waits.add(
        new Wait(
            "deploy",
            label,
            "for the deployment of " + service,
            from,
            to,
            seconds,
            workingSeconds("deploy", from, to)));
  }
}
