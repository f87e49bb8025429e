package dev.hookline.reports.trace;

import dev.hookline.panels.ResultRow;
import dev.hookline.reports.trace.ChangeWaits.Wait;
import dev.hookline.reports.trace.TimelineBuilder.Label;
import dev.hookline.reports.trace.TimelineBuilder.Period;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the timeline of an issue, with a lane for each status and a lane for each change. */
final class IssueTimeline {
  private final Wording wording;
  private final TimelineBuilder timeline;
  private final Map<String, List<Period>> periodsByStatus = new LinkedHashMap<>();

  IssueTimeline(Wording wording) {
    this.wording = wording;
    this.timeline = new TimelineBuilder(wording);
  }

  TimelineBuilder.Drawing draw(
      ResultRow issue, List<ResultRow> statusChanges, List<ChangeStatus> changes) {
    if (issue.exists()) {
      addStatuses(issue, statusChanges);
    }
    periodsByStatus.forEach(
        (status, periods) ->
            timeline.addLane("ticket", new Label(status, "status of the ticket"), periods));
    changes.forEach(this::addChange);
    // If there are changes, the axis focuses on them instead, so that a year in the backlog does
    // not squeeze their bars.
    if (changes.isEmpty()) {
      timeline.focusOn(issue.timeOrNull("created_at"));
      timeline.focusOn(issue.timeOrNull("resolved_at"));
    }
    return timeline.draw();
  }

  private void addStatuses(ResultRow issue, List<ResultRow> statusChanges) {
    Instant since = issue.time("created_at");
    timeline.addStep(since, "Ticket created");
    String status = null;
    boolean hasGap = false;
    for (ResultRow change : statusChanges) {
      if (change.has("stay_seconds")) {
        addStatus(change.text("from_name"), since, change.time("at"));
      } else {
        hasGap = true;
      }
      since = change.time("at");
      status = change.text("to_name");
      timeline.addStep(since, "Status: " + status);
    }
    boolean endsInStatus = follows(status, issue.text("status"), issue.text("category"));
    if (!endsInStatus) {
      timeline.addStep(issue.timeOrNull("resolved_at"), "Resolved");
    } else if (!issue.text("category").equals("done")) {
      addStatus(issue.text("status"), since, null);
    }
    if (hasGap || !endsInStatus) {
      timeline.addNote(
          "A change of its status may be missing, so a status can look too long or be left out.");
    }
  }

  /**
   * Returns whether an issue's known transitions explain its current status, which is the case if
   * the last one led to it. If there are none ({@code lastSet} is null), the status must be one in
   * which an issue can start.
   */
  private static boolean follows(@Nullable String lastSet, String status, String category) {
    return lastSet == null ? category.isEmpty() || category.equals("new") : lastSet.equals(status);
  }

  private void addStatus(String status, Instant from, @Nullable Instant to) {
    periodsByStatus
        .computeIfAbsent(status, name -> new ArrayList<>())
        .add(timeline.period(from, to));
  }

  private void addChange(ChangeStatus change) {
    ResultRow row = change.row();
    String name = Wording.changeName(row);
    String link = "change:" + row.text("change_key");
    List<Period> periods = new ArrayList<>();
    for (Wait wait : ChangeWaits.of(change, wording.now())) {
      timeline.focusOn(wait.from());
      timeline.focusOn(wait.to());
      String title = wait.label().text() + ": " + timeline.period(wait.from(), wait.to()).title();
      periods.add(new Period(wait.from(), wait.to(), wait.kind(), title));
    }
    timeline.addLane("change", new Label(name, row.text("title"), link), periods);
    String outcome = change.change().exists() ? change.mergeVerb() : "closed";
    timeline.addStep(change.endedAt(), "", new Label(name + " " + outcome, "", link));
    timeline.addStep(row.timeOrNull("reverted_at"), "bad", new Label(name + " reverted", "", link));
    for (ResultRow deployment : change.deployments()) {
      timeline.addStep(
          deployment.time("live_at"), "good", ListItemFactory.deployedTo(deployment, name));
    }
  }
}
