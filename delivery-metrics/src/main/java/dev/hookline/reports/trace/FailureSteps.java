package dev.hookline.reports.trace;

import dev.hookline.panels.ResultRow;
import dev.hookline.reports.trace.TimelineBuilder.Label;
import java.time.Instant;
import java.util.List;

/** Adds a deployment's failure, recovery and incidents to a timeline. */
final class FailureSteps {
  private FailureSteps() {}

  /**
   * Describes how a deployment failed, as a phrase that follows "it", such as "was rolled back".
   */
  static String phrase(ResultRow deployment) {
    return switch (deployment.text("failure")) {
      case "incident" ->
          (deployment.number("incidents") == 1 ? "had an incident" : "had incidents")
              + (deployment.has("rolled_back_at") ? " and was rolled back" : "");
      case "rolled back" -> "was rolled back";
      case "reverted" -> "had a change reverted";
      case "hotfix" -> "needed a hotfix";
      case "correction" -> "failed";
      default -> "reported a failure";
    };
  }

  /**
   * Returns the words that complete "It failed, and ..." for a deployment without a recovery time,
   * such as "has not recovered yet".
   */
  static String withoutRecovery(ResultRow deployment) {
    return hasEvents(deployment) ? "has not recovered yet" : "its recovery time is not known";
  }

  /**
   * Returns whether a deployment failed according to events, such as an incident or a rollback,
   * rather than only according to a correction in the catalog.
   */
  static boolean hasEvents(ResultRow deployment) {
    return deployment.isTrue("failed") && !deployment.text("failure").equals("correction");
  }

  /**
   * Adds a failed deployment's failure, rollback and recovery to a timeline. Does nothing unless
   * {@link #hasEvents} is true.
   */
  static void addTo(TimelineBuilder timeline, ResultRow deployment) {
    if (!hasEvents(deployment)) {
      return;
    }
    String service = deployment.text("service");
    Instant live = deployment.time("live_at");
    Instant recovered = deployment.timeOrNull("recovered_at");
    Instant reported = deployment.timeOrNull("last_failed_at");
    String detail = recovered == null ? "live → now, not recovered" : "live → recovered";
    timeline.addWait("failure", new Label("Failure of " + service, detail), live, recovered);
    if (reported != null && reported.isAfter(live)) {
      timeline.addStep(reported, "bad", new Label("Failure reported", service));
    }
    timeline.addStep(
        deployment.timeOrNull("rolled_back_at"), "good", new Label("Rolled back", service));
    timeline.addStep(
        recovered,
        "good",
        new Label(service + " recovered", "its deployment " + phrase(deployment)));
  }

  static void addIncidentSteps(TimelineBuilder timeline, List<ResultRow> incidents) {
    for (ResultRow incident : incidents) {
      String link = "incident:" + incident.text("incident_key");
      timeline.addStep(
          incident.timeOrNull("opened_at"),
          "bad",
          new Label("Incident opened", incident.text("title"), link));
      timeline.addStep(
          incident.timeOrNull("resolved_at"),
          "good",
          new Label("Incident resolved", incident.text("title"), link));
    }
  }
}
