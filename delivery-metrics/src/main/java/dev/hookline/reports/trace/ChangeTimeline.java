package dev.hookline.reports.trace;

import dev.hookline.clients.Numbers;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.trace.ChangeWaits.Wait;
import dev.hookline.reports.trace.TimelineBuilder.Label;
import dev.hookline.reports.trace.TimelineBuilder.Period;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the timeline of a change, from the creation of its issues to any failure or revert. */
final class ChangeTimeline {
  private final ChangeRecords records;
  private final ChangeStatus status;
  private final Wording wording;
  private final TimelineBuilder timeline;

  ChangeTimeline(ChangeRecords records, Wording wording) {
    this.records = records;
    this.status = records.status();
    this.wording = wording;
    this.timeline = new TimelineBuilder(wording);
  }

  TimelineBuilder.Drawing draw(List<Wait> waits, @Nullable Wait longest) {
    records.tickets().forEach(this::addTicket);
    addOpening();
    waits.stream().filter(wait -> !wait.isDeployment()).forEach(wait -> addWait(wait, longest));
    ActivityLaneBuilder activities = new ActivityLaneBuilder(timeline, wording);
    activities.addReviews(records.reviews(), records.reviewerLogins());
    activities.addRuns(records.runs());
    String outcome = status.change().exists() ? "Merged" : "Closed without a merge";
    timeline.addStep(status.endedAt(), status.pullRequest().exists() ? outcome : "Pushed");
    waits.stream().filter(Wait::isDeployment).forEach(wait -> addWait(wait, longest));
    for (ResultRow deployment : status.deployments()) {
      Label label = ListItemFactory.deployedTo(deployment, deployment.text("environment"));
      timeline.addStep(deployment.timeOrNull("succeeded_at"), "good", label);
    }
    FailureSteps.addIncidentSteps(timeline, records.incidents());
    status.deployments().forEach(deployment -> FailureSteps.addTo(timeline, deployment));
    for (ResultRow deployment : status.returns()) {
      String text = "Deployed again to " + deployment.text("service");
      Label label = new Label(text, "after a rollback", ListItemFactory.link(deployment));
      timeline.addStep(deployment.time("live_at"), "good", label);
    }
    addRevert();
    for (ResultRow ticket : records.tickets()) {
      timeline.addStep(ticket.timeOrNull("resolved_at"), "", ticketStep(ticket, "resolved"));
    }
    if (longest != null
        && records.tickets().stream()
            .anyMatch(
                ticket ->
                    Wording.seconds(ticket.time("created_at"), status.startedAt())
                        > longest.seconds())) {
      timeline.addNote("The ticket's time is longer still, but the lead time starts with coding.");
    }
    addWarnings(waits);
    return timeline.draw();
  }

  private void addTicket(ResultRow ticket) {
    String key = ticket.text("issue_key");
    String link = "issue:" + key;
    Instant created = ticket.time("created_at");
    Instant codingStart = status.startedAt();
    Instant started =
        records.ticketStarts().stream()
            .filter(start -> start.text("issue_key").equals(key))
            .map(start -> start.time("at"))
            .findFirst()
            .orElse(null);
    timeline.addStep(created, "", new Label(key + " created", ticket.text("title"), link));
    timeline.addStep(started, "", ticketStep(ticket, "in progress"));
    if (started != null && started.isAfter(created) && started.isBefore(codingStart)) {
      Label notStarted = new Label(key + " not started", "created → in progress", link);
      Label inProgress = new Label(key + " in progress", "in progress → coding", link);
      timeline.addWait("ticket", notStarted, created, started);
      timeline.addWait("ticket", inProgress, started, codingStart);
    } else if (created.isBefore(codingStart)) {
      timeline.addWait(
          "ticket", new Label("Ticket " + key, "created → coding", link), created, codingStart);
    }
  }

  private static Label ticketStep(ResultRow ticket, String event) {
    return new Label(
        ticket.text("issue_key") + " " + event, "", "issue:" + ticket.text("issue_key"));
  }

  private void addOpening() {
    ResultRow pullRequest = status.pullRequest();
    timeline.addStep(
        status.row().timeOrNull("first_commit_at"),
        pullRequest.exists() ? "First commit" : "Commit written");
    Instant opened = pullRequest.timeOrNull("created_at");
    Instant ready = pullRequest.timeOrNull("ready_at");
    if (opened != null && opened.equals(ready)) {
      timeline.addStep(opened, "Opened, ready for review");
    } else {
      timeline.addStep(opened, status.mayHaveUnseenReviews() ? "Opened" : "Opened as a draft");
      timeline.addStep(ready, "Ready for review");
    }
    Instant reviewed = pullRequest.timeOrNull("first_review_at");
    if (reviewed != null
        && records.reviews().stream()
            .noneMatch(review -> reviewed.equals(review.timeOrNull("submitted_at")))) {
      timeline.addStep(reviewed, "First review comment");
    }
  }

  private void addWait(Wait wait, @Nullable Wait longest) {
    timeline.focusOn(wait.from());
    timeline.focusOn(wait.to());
    Label label = wait.label();
    String working = wait.workingTime().isEmpty() ? "" : " · " + wait.workingTime();
    timeline.addLane(
        wait.kind(),
        new Label(label.text(), label.detail() + working, label.link()),
        Numbers.duration((double) wait.seconds()) + (wait.to() == null ? " so far" : ""),
        wait.equals(longest),
        List.of(timeline.period(wait.from(), wait.to())));
  }

  private void addRevert() {
    Instant at = status.change().timeOrNull("reverted_at");
    if (at != null) {
      ResultRow revert = records.revert();
      Label label =
          revert.exists()
              ? new Label(
                  "Reverted",
                  "by " + Wording.changeName(revert),
                  "change:" + revert.text("change_key"))
              : new Label("Reverted", "by a direct commit");
      String after = Wording.duration(status.change().time("merged_at"), at) + " later";
      timeline.addLane(
          "event", label, after, false, List.of(new Period(at, at, "bad", wording.time(at))));
      timeline.addStep(at, "bad", label);
    }
  }

  /** Adds notes about guesses, unknown or disordered times, and truncated lists. */
  private void addWarnings(List<Wait> waits) {
    ResultRow row = status.row();
    Instant firstCommit = row.timeOrNull("first_commit_at");
    if (firstCommit == null) {
      timeline.addNote(
          "The time of the first commit is unknown, so coding starts when the pull request was opened.");
    } else if (firstCommit.isAfter(status.startedAt())) {
      timeline.addNote(
          "The first commit is dated after it was opened or pushed, so coding starts then.");
    }
    if (status.pullRequest().isTrue("is_merge_guessed")) {
      timeline.addNote(GuessExplanations.ASSUMED_MERGE);
    }
    if (records.incidents().stream().anyMatch(next -> next.text("link_method").equals("time"))) {
      timeline.addNote(
          "An incident names no deployment, so the deployment of this change is only its likely cause.");
    }
    if (status.change().exists() && !row.has("coding_seconds")) {
      timeline.addNote(
          "It comes from an imported clone, which knows no reviews, and has the commit's date as the time of the push.");
    }
    Instant end = status.endedAt();
    if (end != null
        && status.deployments().stream()
            .anyMatch(deployment -> deployment.time("live_at").isBefore(end))) {
      timeline.addNote("It was deployed before it was merged. The waits end at the deployment.");
    } else if (waits.stream().anyMatch(ChangeTimeline::differsFromItsBar)) {
      timeline.addNote(
          "Time as a draft or closed counts as coding, also after it was ready. So some times differ from their bars.");
    }
    if (ResultRow.total(records.tickets()) > records.tickets().size()) {
      timeline.addNote(
          "Only the oldest %d of its %d tickets are shown."
              .formatted(records.tickets().size(), ResultRow.total(records.tickets())));
    }
    if (Math.max(row.texts("deployment_keys").size(), status.pendingServices().size())
        > FactQueries.MAX_LISTED) {
      timeline.addNote(
          "At most %d deployed and %1$d waiting services are shown."
              .formatted(FactQueries.MAX_LISTED));
    }
  }

  private static boolean differsFromItsBar(Wait wait) {
    return wait.to() != null
        && Math.abs(Wording.seconds(wait.from(), wait.to()) - wait.seconds()) > 60;
  }
}
