package dev.hookline.reports.trace;

import dev.hookline.reports.trace.TracePage.Item;
import dev.hookline.reports.trace.TracePage.Section;
import dev.hookline.reports.trace.TracePage.Status;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** Lists changes, deployments and incidents on the page of another object. */
record Items(Words words) {

  static String link(ResultRow deployment) {
    return "deployment:" + deployment.text("deployment_key");
  }

  static Status statusOfDeployment(ResultRow deployment) {
    if (deployment.is("failed")) {
      return new Status("Failed", "bad");
    }
    if (deployment.time("succeeded_at") != null) {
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
    return incident.time("resolved_at") == null
        ? new Status("Open", "bad")
        : new Status("Resolved", "");
  }

  Item deployment(String name, ResultRow deployment) {
    return new Item(
        name,
        link(deployment),
        "to " + deployment.text("environment"),
        statusOfDeployment(deployment),
        words.time(deployment.firstTime("succeeded_at", "created_at")));
  }

  Section changes(String title, List<ResultRow> changes, ResultRow deployment, String ifEmpty) {
    Instant live = deployment.firstTime("succeeded_at", "created_at");
    return section(
        title,
        changes,
        ifEmpty,
        change ->
            new Item(
                Words.changeName(change),
                "change:" + change.text("change_key"),
                change.text("title"),
                change.time("reverted_at") == null
                    ? new Status("Deployed", "")
                    : new Status("Reverted", "bad"),
                "%s %s, %s before the deployment"
                    .formatted(
                        change.number("number") == null ? "Pushed" : "Merged",
                        words.time(change.firstTime("merged_at")),
                        Words.duration(change.firstTime("merged_at"), live))));
  }

  Section incidents(List<ResultRow> incidents, String ifEmpty) {
    return section("Incidents", incidents, ifEmpty, this::incident);
  }

  private Item incident(ResultRow incident) {
    Instant opened = incident.firstTime("opened_at");
    Instant resolved = incident.time("resolved_at");
    return new Item(
        Words.incidentName(incident),
        "incident:" + incident.text("incident_key"),
        incident.text("title"),
        statusOfIncident(incident),
        "Opened "
            + words.time(opened)
            + (resolved == null ? "" : ", resolved after " + Words.duration(opened, resolved)));
  }

  private static Section section(
      String title, List<ResultRow> rows, String ifEmpty, Function<ResultRow, Item> item) {
    long total = ResultRow.total(rows);
    String note = total > rows.size() ? "Listed: %d of %d.".formatted(rows.size(), total) : "";
    return new Section(title, rows.stream().map(item).toList(), rows.isEmpty() ? ifEmpty : note);
  }
}
