package dev.hookline.reports.trace;

import dev.hookline.reports.trace.TimelineBuilder.Label;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The waits of a change from its first commit to each of its services, in their order. */
final class ChangeWaits {

  /**
   * One wait.
   *
   * @param phrase completes "it waited longest"
   * @param to null while it runs
   * @param seconds as in the lead time, where time as a draft is coding
   */
  record Wait(
      String kind, Label label, String phrase, Instant from, @Nullable Instant to, long seconds) {}

  private final List<Wait> waits = new ArrayList<>();
  private final ChangeRecords records;
  private final Instant now;
  private Instant reached;

  private ChangeWaits(ChangeRecords records, Instant now) {
    this.records = records;
    this.now = now;
    this.reached = records.startedAt();
  }

  static List<Wait> of(ChangeRecords records, Instant now) {
    ChangeWaits all = new ChangeWaits(records, now);
    if (records.request().exists()) {
      all.addRequest(records.request());
    } else {
      all.add("coding", "Coding", "written → pushed", "in coding", records.endedAt());
    }
    if (records.change().exists()) {
      all.addDeployments(records.change().firstTime("merged_at"));
    }
    return all.waits;
  }

  static Wait longest(List<Wait> waits) {
    return Collections.max(waits, Comparator.comparingLong(Wait::seconds));
  }

  private void addRequest(ResultRow request) {
    Instant end = records.endedAt();
    String last = end == null ? "now" : records.change().exists() ? "merged" : "closed";
    Instant ready = request.time("ready_at");
    Instant reviewed = request.time("first_review_at");
    String first =
        records.startedAt().equals(request.time("first_commit_at")) ? "first commit" : "opened";
    add(
        "coding",
        "Coding",
        first + " → " + (ready == null ? last : "ready"),
        "in coding",
        ready == null ? end : ready);
    if (ready == null) {
      return;
    }
    if (reviewed != null) {
      add("pickup", "Waiting for review", "ready → first review", "for the first review", reviewed);
    }
    if (end == null && request.is("draft")) {
      String since = reviewed == null ? "ready" : "first review";
      add(
          "coding",
          "Review, then a draft again",
          since + " → now",
          "in review and as a draft",
          null);
    } else if (reviewed == null) {
      String phrase =
          last.equals("merged") ? "for the merge, without a review" : "for the first review";
      add("pickup", "Waiting for review", "ready → " + last + ", no review", phrase, end);
    } else {
      add("review", "In review", "first review → " + last, "in review", end);
    }
  }

  /** A wait starts where the one before it ended, so a time that is out of order gives 0 s. */
  private void add(
      String kind, String name, String detail, String phrase, @Nullable Instant until) {
    Instant to = until == null ? null : Collections.max(List.of(reached, until));
    Long measured = to == null ? null : records.any().number(kind + "_seconds");
    long seconds = measured != null ? measured : Words.seconds(reached, to == null ? now : to);
    waits.add(new Wait(kind, new Label(name, detail, ""), phrase, reached, to, seconds));
    reached = to == null ? reached : to;
  }

  private void addDeployments(Instant mergedAt) {
    String merged = records.request().exists() ? "merged" : "pushed";
    for (ResultRow deployment : records.deployments()) {
      Instant to =
          Collections.max(List.of(mergedAt, deployment.firstTime("succeeded_at", "created_at")));
      addDeployment(
          deployment.text("service"), merged + " → live", Items.link(deployment), mergedAt, to);
    }
    records.change().texts("pending_services").stream()
        .limit(FactRows.MAX_LISTED)
        .forEach(
            service -> addDeployment(service, merged + " → now, not live yet", "", mergedAt, null));
  }

  private void addDeployment(
      String service, String detail, String link, Instant from, @Nullable Instant to) {
    Label label = new Label("Deployment of " + service, detail, link);
    long seconds = Words.seconds(from, to == null ? now : to);
    waits.add(new Wait("deploy", label, "for the deployment of " + service, from, to, seconds));
  }
}
