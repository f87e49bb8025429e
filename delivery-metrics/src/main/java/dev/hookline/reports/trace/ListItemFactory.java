package dev.hookline.reports.trace;

import dev.hookline.panels.ResultRow;
import dev.hookline.reports.trace.TimelineBuilder.Label;
import dev.hookline.reports.trace.TracePage.Item;
import dev.hookline.reports.trace.TracePage.Section;
import dev.hookline.reports.trace.TracePage.Status;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/**
 * Creates the list entries with which one page refers to other changes, deployments, incidents and
 * issues.
 */
record ListItemFactory(Wording wording) {

  static String link(ResultRow deployment) {
    return "deployment:" + deployment.text("deployment_key");
  }

  /** Returns a timeline label such as "Deployed to payments", which links to the deployment. */
  static Label deployedTo(ResultRow deployment, String detail) {
    return new Label("Deployed to " + deployment.text("service"), detail, link(deployment));
  }

  static Status statusOfDeployment(ResultRow deployment) {
    if (deployment.isTrue("failed")) {
      return new Status("Failed", "bad");
    }
    if (deployment.has("succeeded_at")) {
      return new Status("Succeeded", "good");
    }
    return switch (deployment.text("state")) {
      case "failure", "error", "timed_out" -> new Status("Did not succeed", "bad");
      case "cancelled" -> new Status("Cancelled", "");
      case "skipped" -> new Status("Skipped", "");
      default -> new Status("Not finished", "warning");
    };
  }

  static Status statusOfIncident(ResultRow incident) {
    return incident.has("resolved_at") ? new Status("Resolved", "") : new Status("Open", "bad");
  }

  /**
   * Returns the name of a deployment's environment. If it has none, as with a tag, returns
   * "production" for a production deployment, and otherwise "an unnamed environment".
   */
  static String environment(ResultRow deployment) {
    if (!deployment.text("environment").isEmpty()) {
      return deployment.text("environment");
    }
    return deployment.isTrue("is_production") ? "production" : "an unnamed environment";
  }

  Item deployment(String name, ResultRow deployment) {
    return new Item(
        name,
        link(deployment),
        "to " + environment(deployment),
        statusOfDeployment(deployment),
        wording.time(deployment.time("live_at")));
  }

  Section changes(String title, List<ResultRow> changes, ResultRow deployment, String ifEmpty) {
    Instant live = deployment.time("live_at");
    return section(
        title,
        changes,
        ifEmpty,
        change ->
            new Item(
                Wording.changeName(change),
                "change:" + change.text("change_key"),
                change.text("title"),
                statusOfShippedChange(change),
                "%s %s, %s before the deployment"
                    .formatted(
                        change.has("number") ? "Merged" : "Pushed",
                        wording.time(change.time("merged_at")),
                        Wording.duration(change.time("merged_at"), live))));
  }

  private static Status statusOfShippedChange(ResultRow change) {
    if (change.has("reverted_at")) {
      return ChangeState.REVERTED.tag();
    }
    return new Status(change.isTrue("is_guess") ? "Probably deployed" : "Deployed", "");
  }

  Section incidents(List<ResultRow> incidents, String ifEmpty) {
    return section("Incidents", incidents, ifEmpty, this::incident);
  }

  private Item incident(ResultRow incident) {
    Instant opened = incident.time("opened_at");
    Instant resolved = incident.timeOrNull("resolved_at");
    return new Item(
        Wording.incidentName(incident),
        "incident:" + incident.text("incident_key"),
        incident.text("title"),
        statusOfIncident(incident),
        "Opened "
            + wording.time(opened)
            + (resolved == null ? "" : ", resolved after " + Wording.duration(opened, resolved)));
  }

  Section issues(String title, List<ResultRow> issues) {
    return section(
        title,
        issues,
        "",
        issue ->
            new Item(
                issue.text("issue_key"),
                "issue:" + issue.text("issue_key"),
                issue.text("title"),
                new Status(issue.text("status"), ""),
                ""));
  }

  private static Section section(
      String title, List<ResultRow> rows, String ifEmpty, Function<ResultRow, Item> item) {
    long total = ResultRow.total(rows);
    String note = total > rows.size() ? "Listed: %d of %d.".formatted(rows.size(), total) : "";
    return new Section(title, rows.stream().map(item).toList(), rows.isEmpty() ? ifEmpty : note);
  }
}
