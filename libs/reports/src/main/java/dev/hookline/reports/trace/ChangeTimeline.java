package dev.hookline.reports.trace;

import dev.hookline.clients.Numbers;
import dev.hookline.reports.trace.ChangeWaits.Wait;
import dev.hookline.reports.trace.TimelineBuilder.Label;
import dev.hookline.reports.trace.TimelineBuilder.Period;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The timeline of a change, from its tickets to its failures and its revert. */
final class ChangeTimeline {
  /** The steps list this many of the first, and of the last, reviews and runs. */
  private static final int LISTED_AT_EACH_END = 5;

  private static final Set<String> FAILED_RUNS = Set.of("failure", "timed_out", "startup_failure");
  private static final Map<String, String> REVIEWS =
      Map.of(
          "approved",
          "Approved",
          "changes_requested",
          "Changes requested",
          "dismissed",
          "Review, later dismissed");

  private final ChangeRecords records;
  private final Words words;
  private final TimelineBuilder timeline;

  private record Mark(Period period, Label label) {}

  ChangeTimeline(ChangeRecords records, Words words) {
    this.records = records;
    this.words = words;
    this.timeline = new TimelineBuilder(words);
  }

  TimelineBuilder.Drawing draw(List<Wait> waits, Wait longest) {
    records.tickets().forEach(this::addTicket);
    addOpening();
    waits.stream()
        .filter(wait -> !wait.kind().equals("deploy"))
        .forEach(wait -> addWait(wait, longest));
    addMarks("reviews", "Reviews", "review", records.reviews(), this::review);
    addMarks("runs", "CI runs", "CI run", records.runs(), this::run);
    boolean isRequest = records.request().exists();
    timeline.addStep(
        records.endedAt(),
        !isRequest ? "Pushed" : records.change().exists() ? "Merged" : "Closed without a merge");
    waits.stream()
        .filter(wait -> wait.kind().equals("deploy"))
        .forEach(wait -> addWait(wait, longest));
    for (ResultRow deployment : records.deployments()) {
      Label label =
          new Label(
              "Deployed to " + deployment.text("service"),
              deployment.text("environment"),
              Items.link(deployment));
      timeline.addStep(deployment.time("succeeded_at"), "good", label);
    }
    Failures.addIncidentSteps(timeline, records.incidents());
    records.deployments().forEach(deployment -> Failures.addTo(timeline, deployment));
    addRevert();
    for (ResultRow ticket : records.tickets()) {
      timeline.addStep(ticket.time("resolved_at"), "", ticketStep(ticket, "resolved"));
    }
    if (records.tickets().stream()
        .anyMatch(
            one ->
                Words.seconds(one.firstTime("created_at"), records.startedAt())
                    > longest.seconds())) {
      timeline.addNote("The ticket's time is longer still, but the lead time starts with coding.");
    }
    addDoubts(waits);
    return timeline.draw();
  }

  private void addTicket(ResultRow ticket) {
    String key = ticket.text("issue_key");
    Instant created = ticket.firstTime("created_at");
    Instant work = records.startedAt();
    Instant started =
        records.starts().stream()
            .filter(start -> start.text("issue_key").equals(key))
            .map(start -> start.firstTime("at"))
            .findFirst()
            .orElse(null);
    timeline.addStep(
        created, "", new Label(key + " created", ticket.text("title"), "issue:" + key));
    timeline.addStep(started, "", ticketStep(ticket, "in progress"));
    if (started != null && started.isAfter(created) && started.isBefore(work)) {
      timeline.addWait(
          "ticket",
          new Label(key + " not started", "created → in progress", "issue:" + key),
          created,
          started);
      timeline.addWait(
          "ticket",
          new Label(key + " in progress", "in progress → coding", "issue:" + key),
          started,
          work);
    } else if (created.isBefore(work)) {
      timeline.addWait(
          "ticket", new Label("Ticket " + key, "created → coding", "issue:" + key), created, work);
    }
  }

  private static Label ticketStep(ResultRow ticket, String what) {
    return new Label(
        ticket.text("issue_key") + " " + what, "", "issue:" + ticket.text("issue_key"));
  }

  private void addOpening() {
    ResultRow request = records.request();
    timeline.addStep(
        records.any().time("first_commit_at"),
        request.exists() ? "First commit" : "Commit written");
    Instant opened = request.time("created_at");
    Instant ready = request.time("ready_at");
    if (opened != null && opened.equals(ready)) {
      timeline.addStep(opened, "Opened, ready for review");
    } else {
      timeline.addStep(opened, "Opened as a draft");
      timeline.addStep(ready, "Ready for review");
    }
    Instant reviewed = request.time("first_review_at");
    if (reviewed != null
        && records.reviews().stream().noneMatch(one -> reviewed.equals(one.time("submitted_at")))) {
      timeline.addStep(reviewed, "First review comment");
    }
  }

  private void addWait(Wait wait, Wait longest) {
    timeline.focusOn(wait.from());
    timeline.focusOn(wait.to());
    timeline.addLane(
        wait.kind(),
        wait.label(),
        Numbers.duration((double) wait.seconds()) + (wait.to() == null ? " so far" : ""),
        wait.equals(longest) && wait.seconds() > 0,
        List.of(timeline.period(wait.from(), wait.to())));
  }

  private void addMarks(
      String kind,
      String name,
      String noun,
      List<ResultRow> rows,
      Function<ResultRow, Mark> toMark) {
    if (rows.isEmpty()) {
      return;
    }
    List<Mark> marks = rows.stream().map(toMark).toList();
    long total = ResultRow.total(rows);
    String detail =
        kind.equals("runs")
            ? tally(marks, "good", "passed", "bad", "failed")
            : tally(marks, "good", "approved", "warning", "asked for changes");
    timeline.addLane(
        kind,
        new Label(name, detail, ""),
        Numbers.count((double) total),
        false,
        marks.stream().map(Mark::period).toList());
    for (int i = 0; i < marks.size(); i++) {
      if (i < LISTED_AT_EACH_END || i >= marks.size() - LISTED_AT_EACH_END) {
        timeline.addStep(
            marks.get(i).period.from(), marks.get(i).period.level(), marks.get(i).label);
      }
    }
    if (total > 2 * LISTED_AT_EACH_END) {
      timeline.addNote(
          "The steps leave out %s of %s."
                  .formatted(
                      Numbers.count((double) (total - 2 * LISTED_AT_EACH_END)),
                      Words.count(total, noun))
              + (total > marks.size()
                  ? " Only the first " + marks.size() + " are drawn and tallied."
                  : ""));
    }
  }

  private static String tally(
      List<Mark> marks, String level, String word, String otherLevel, String otherWord) {
    return String.join(
        ", ",
        List.of(Map.entry(level, word), Map.entry(otherLevel, otherWord)).stream()
            .map(
                one ->
                    marks.stream().filter(mark -> mark.period.level().equals(one.getKey())).count()
                        + " "
                        + one.getValue())
            .filter(text -> !text.startsWith("0 "))
            .toList());
  }

  private Mark review(ResultRow review) {
    Instant at = review.firstTime("submitted_at");
    String state = review.text("state");
    String text = REVIEWS.getOrDefault(state, "Reviewed");
    String level =
        state.equals("approved") ? "good" : state.equals("changes_requested") ? "warning" : "";
    String login = records.logins().get(review.text("person"));
    return new Mark(
        new Period(at, at, level, text + ", " + words.time(at)),
        new Label(text, login == null ? "" : "by " + login, ""));
  }

  /** A run without an end is drawn as a moment: its last event may never come. */
  private Mark run(ResultRow run) {
    Instant from = run.firstTime("started_at");
    Instant to = run.firstTime("finished_at", "started_at");
    String conclusion = run.text("conclusion");
    String level =
        conclusion.equals("success") ? "good" : FAILED_RUNS.contains(conclusion) ? "bad" : "";
    String outcome =
        switch (conclusion) {
          case "" -> "no result yet";
          case "success" -> "passed in " + Words.duration(from, to);
          case "failure" -> "failed after " + Words.duration(from, to);
          default -> conclusion.replace('_', ' ');
        };
    String detail =
        outcome + (run.text("attempt").equals("1") ? "" : ", attempt " + run.text("attempt"));
    String name = "Run of " + run.text("workflow");
    return new Mark(
        new Period(from, to, level, name + ", " + words.time(from) + ": " + detail),
        new Label(name, detail, Words.url(run)));
  }

  private void addRevert() {
    Instant at = records.change().time("reverted_at");
    if (at != null) {
      ResultRow revert = records.revert();
      Label label =
          revert.exists()
              ? new Label(
                  "Reverted",
                  "by " + Words.changeName(revert),
                  "change:" + revert.text("change_key"))
              : new Label("Reverted", "by a direct commit", "");
      String after = Words.duration(records.change().firstTime("merged_at"), at) + " later";
      timeline.addLane(
          "event", label, after, false, List.of(new Period(at, at, "bad", words.time(at))));
      timeline.addStep(at, "bad", label);
    }
  }

  /** Says what is unknown, guessed or out of order. */
  private void addDoubts(List<Wait> waits) {
    ResultRow any = records.any();
    Instant firstCommit = any.time("first_commit_at");
    if (firstCommit == null) {
      timeline.addNote(
          "The time of the first commit is unknown, so coding starts when the pull request was opened.");
    } else if (firstCommit.isAfter(records.startedAt())) {
      timeline.addNote(
          "The first commit is dated after it was opened or pushed, so coding starts then.");
    }
    if (records.change().exists() && any.number("coding_seconds") == null) {
      timeline.addNote(
          "It comes from an imported clone, which knows no reviews, and has the commit's date as the time of the push.");
    }
    if (any.text("link_method").equals("time")) {
      timeline.addNote(
          "Its deployment is a guess from the time, because the deployed commit is unknown.");
    }
    Instant end = records.endedAt();
    if (end != null
        && records.deployments().stream()
            .anyMatch(one -> one.firstTime("succeeded_at", "created_at").isBefore(end))) {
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
    if (Collections.max(
            List.of(any.texts("deployment_keys").size(), any.texts("pending_services").size()))
        > FactRows.MAX_LISTED) {
      timeline.addNote(
          "At most %d deployed and %1$d waiting services are shown."
              .formatted(FactRows.MAX_LISTED));
    }
  }

  private static boolean differsFromItsBar(Wait wait) {
    return wait.to() != null
        && Math.abs(Words.seconds(wait.from(), wait.to()) - wait.seconds()) > 60;
  }
}
