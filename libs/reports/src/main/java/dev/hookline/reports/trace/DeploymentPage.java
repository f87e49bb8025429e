package dev.hookline.reports.trace;

import dev.hookline.reports.trace.TimelineBuilder.Label;
import dev.hookline.reports.trace.TracePage.Item;
import dev.hookline.reports.trace.TracePage.Property;
import dev.hookline.reports.trace.TracePage.Section;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The page of a deployment: what it shipped, and what went wrong after it. */
record DeploymentPage(FactRows facts, ResultRow deployment, Words words) {
  private static final Map<String, String> METHODS =
      Map.of(
          "deployment_status", "A deployment status",
          "workflow", "A workflow run",
          "release", "A release",
          "tag", "A tag",
          "merge", "A merge",
          "api", "A report to the API");

  TracePage page() {
    Pending<ResultRow> previous = Pending.start(() -> facts.neighbour(deployment, false));
    Pending<ResultRow> next = Pending.start(() -> facts.neighbour(deployment, true));
    boolean isRepeat = deployment.text("why_not").equals("same rollout");
    ResultRow first = isRepeat ? facts.firstOfRollout(deployment) : ResultRow.NONE;
    ResultRow rollout = first.exists() ? first : deployment;
    List<ResultRow> changes = facts.changesOf(rollout);
    List<ResultRow> incidents = facts.incidentsOf(List.of(rollout));
    Items items = new Items(words);
    return new TracePage(
        "Deployment of " + deployment.text("service"),
        "%s to %s".formatted(deployment.text("service"), deployment.text("environment")),
        Items.statusOfDeployment(deployment),
        answer(ResultRow.total(changes)) + doubt(incidents),
        Words.url(deployment),
        deployment.text("entity_id"),
        properties(first),
        timeline(incidents),
        List.of(
            items.changes(
                isRepeat ? "Changes of its rollout" : "Changes",
                changes,
                rollout,
                rollout.is("counted")
                    ? "No change is known to have gone live with it."
                    : "Only a successful production deployment delivers changes."),
            items.incidents(incidents, "No incident is linked to it."),
            neighbours(items, previous.get(), next.get())));
  }

  private String answer(long changes) {
    Instant live = deployment.time("succeeded_at");
    if (live == null) {
      return "%s: it was created on %s, and no success was reported."
          .formatted(
              Items.statusOfDeployment(deployment).text(),
              words.time(deployment.firstTime("created_at")));
    }
    String clause =
        (deployment.is("is_rollback") ? "Rolled back to an older commit on " : "Deployed on ")
            + words.time(live)
            + (changes == 0 ? "" : " with " + Words.count(changes, "change"));
    if (!deployment.is("failed")) {
      return clause + (deployment.is("counted") ? "; no failure is known." : ".");
    }
    Instant recovered = deployment.time("recovered_at");
    return "%s; it %s, and %s."
        .formatted(
            clause,
            Failures.phrase(deployment),
            recovered == null
                ? "has not recovered yet"
                : "recovered after " + Words.duration(live, recovered));
  }

  /** Says so if the failure rests only on incidents that do not name the deployment. */
  private String doubt(List<ResultRow> incidents) {
    boolean isByTime =
        deployment.text("failure").equals("incident")
            && !incidents.isEmpty()
            && incidents.stream().noneMatch(one -> one.text("link_method").equals("named"));
    return isByTime ? " The link was found by time, so it is only the likely cause." : "";
  }

  private TimelineBuilder.Drawing timeline(List<ResultRow> incidents) {
    TimelineBuilder timeline = new TimelineBuilder(words);
    Instant created = deployment.firstTime("created_at");
    Instant live = deployment.time("succeeded_at");
    timeline.focusOn(created);
    timeline.addStep(created, "Created");
    timeline.addStep(live, "good", new Label("Succeeded", "", ""));
    if (live == null) {
      timeline.addStep(
          deployment.time("last_failed_at"), "bad", new Label("Failure reported", "", ""));
    } else if (deployment.is("failed") || !incidents.isEmpty()) {
      timeline.focusOn(deployment.is("failed") ? deployment.time("recovered_at") : live);
      if (live.isAfter(created)) {
        timeline.addWait("deploy", new Label("Deploying", "created → live", ""), created, live);
      }
    }
    Failures.addIncidentSteps(timeline, incidents);
    Failures.addTo(timeline, deployment);
    for (ResultRow incident : incidents) {
      Label label =
          new Label(
              Words.incidentTitle(incident),
              "opened → " + (incident.time("resolved_at") == null ? "now" : "resolved"),
              "incident:" + incident.text("incident_key"));
      timeline.focusOn(incident.firstTime("opened_at"));
      timeline.addWait(
          "failure", label, incident.firstTime("opened_at"), incident.time("resolved_at"));
    }
    return timeline.draw();
  }

  private List<Property> properties(ResultRow firstOfRollout) {
    String service = deployment.text("service");
    String method = deployment.text("method");
    String sha = deployment.text("sha");
    return List.of(
        Property.of("Service", service, "service:" + service),
        Property.of("Environment", deployment.text("environment")),
        Property.of("Repository", deployment.text("repo_name")),
        Property.of("Commit", sha.isEmpty() ? "Unknown" : Words.shortSha(sha)),
        Property.of("Known from", METHODS.getOrDefault(method, method)),
        Property.of(
            "In the metrics",
            Words.counted(deployment) + (deployment.is("is_rework") ? ", as rework" : "")),
        Property.of(
            "Rollout",
            firstOfRollout.exists() ? "Began in " + firstOfRollout.text("environment") : "",
            Items.link(firstOfRollout)));
  }

  private Section neighbours(Items items, ResultRow previous, ResultRow next) {
    List<Item> found = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (String name : List.of("Previous", "Next")) {
      ResultRow other = name.equals("Next") ? next : previous;
      if (other.exists()) {
        found.add(items.deployment(name, other));
      } else {
        missing.add("No " + name.toLowerCase(Locale.ROOT) + " one is known.");
      }
    }
    return new Section("Other deployments of the service", found, String.join(" ", missing));
  }
}
