package dev.hookline.reports.trace;

import dev.hookline.reports.trace.TimelineBuilder.Label;
import java.time.Instant;
import java.util.List;

/** What went wrong after a deployment, as all three pages show it. */
final class Failures {
  private Failures() {}

  /** Completes the sentence "It ...". */
  static String phrase(ResultRow deployment) {
    return switch (deployment.text("failure")) {
      case "incident" ->
          deployment.text("incidents").equals("1") ? "had an incident" : "had incidents";
      case "rolled back" -> "was rolled back";
      case "reverted" -> "had a change reverted";
      default -> "reported a failure";
    };
  }

  /** Adds the recovery time of a deployment, if it failed. */
  static void addTo(TimelineBuilder timeline, ResultRow deployment) {
    if (!deployment.is("failed")) {
      return;
    }
    String service = deployment.text("service");
    Instant live = deployment.firstTime("succeeded_at", "created_at");
    Instant recovered = deployment.time("recovered_at");
    Instant reported = deployment.time("last_failed_at");
    String detail = recovered == null ? "live → now, not recovered" : "live → recovered";
    timeline.addWait("failure", new Label("Failure of " + service, detail, ""), live, recovered);
    if (reported != null && reported.isAfter(live)) {
      timeline.addStep(reported, "bad", new Label("Failure reported", service, ""));
    }
    timeline.addStep(
        recovered,
        "good",
        new Label(service + " recovered", "its deployment " + phrase(deployment), ""));
  }

  static void addIncidentSteps(TimelineBuilder timeline, List<ResultRow> incidents) {
    for (ResultRow incident : incidents) {
      String link = "incident:" + incident.text("incident_key");
      timeline.addStep(
          incident.time("opened_at"),
          "bad",
          new Label("Incident opened", incident.text("title"), link));
      timeline.addStep(
          incident.time("resolved_at"),
          "good",
          new Label("Incident resolved", incident.text("title"), link));
    }
  }
}
