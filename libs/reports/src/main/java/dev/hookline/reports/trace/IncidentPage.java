package dev.hookline.reports.trace;

import dev.hookline.reports.trace.TimelineBuilder.Label;
import dev.hookline.reports.trace.TracePage.Property;
import dev.hookline.reports.trace.TracePage.Section;
import java.time.Instant;
import java.util.List;

/** The page of an incident: the deployment that it is linked to, its changes, and the recovery. */
record IncidentPage(FactRows facts, ResultRow incident, Words words) {

  TracePage page() {
    String key = incident.text("deployment_key");
    ResultRow cause = key.isEmpty() ? ResultRow.NONE : facts.deployment(key);
    return new TracePage(
        Words.incidentTitle(incident),
        incident.text("title"),
        Items.statusOfIncident(incident),
        answer(cause),
        Words.url(incident),
        incident.text("entity_id"),
        properties(cause),
        timeline(cause),
        cause.exists() ? sections(cause) : List.of());
  }

  private String answer(ResultRow cause) {
    Instant opened = incident.firstTime("opened_at");
    Instant resolved = incident.time("resolved_at");
    String state =
        resolved == null
            ? "Open for " + Words.duration(opened, words.now())
            : "Resolved after " + Words.duration(opened, resolved);
    if (!cause.exists()) {
      return state + "; it is linked to no deployment.";
    }
    Instant live = cause.firstTime("succeeded_at", "created_at");
    return isNamed()
        ? "%s; it names the deployment of %s on %s as its cause."
            .formatted(state, cause.text("service"), words.time(live))
        : "%s; the likely cause is the deployment of %s %s before it."
            .formatted(state, cause.text("service"), Words.duration(live, opened));
  }

  private boolean isNamed() {
    return incident.text("link_method").equals("named");
  }

  private TimelineBuilder.Drawing timeline(ResultRow cause) {
    TimelineBuilder timeline = new TimelineBuilder(words);
    Instant opened = incident.firstTime("opened_at");
    Instant resolved = incident.time("resolved_at");
    timeline.focusOn(opened);
    timeline.focusOn(resolved);
    if (cause.exists()) {
      Instant live = cause.firstTime("succeeded_at", "created_at");
      timeline.focusOn(live);
      timeline.addStep(
          live,
          "",
          new Label(
              "Deployed to " + cause.text("service"),
              cause.text("environment"),
              Items.link(cause)));
      if (live.isBefore(opened)) {
        timeline.addWait(
            "pickup", new Label("Before the incident", "live → opened", ""), live, opened);
      }
    }
    timeline.addWait(
        "failure",
        new Label("Incident", resolved == null ? "opened → now" : "opened → resolved", ""),
        opened,
        resolved);
    timeline.addStep(opened, "bad", new Label("Opened", "", ""));
    timeline.addStep(resolved, "good", new Label("Resolved", "", ""));
    Failures.addTo(timeline, cause);
    return timeline.draw();
  }

  private List<Property> properties(ResultRow cause) {
    String service = incident.text("service");
    return List.of(
        service.isEmpty()
            ? Property.of("May be about", String.join(", ", incident.texts("services")))
            : Property.of("Service", service, cause.exists() ? "service:" + service : ""),
        Property.of("Recovery time", recovery(cause)),
        Property.of("In the metrics", Words.counted(incident)));
  }

  private static String recovery(ResultRow cause) {
    if (!cause.is("failed")) {
      return "";
    }
    Instant recovered = cause.time("recovered_at");
    return recovered == null
        ? "Not recovered yet"
        : Words.duration(cause.firstTime("succeeded_at", "created_at"), recovered)
            + " from the deployment";
  }

  private List<Section> sections(ResultRow cause) {
    Items items = new Items(words);
    return List.of(
        items.changes(
            "Changes of that deployment",
            facts.changesOf(cause),
            cause,
            "No change is known to have gone live with it."),
        new Section(
            isNamed() ? "Cause" : "Likely cause",
            List.of(items.deployment("Deployment of " + cause.text("service"), cause)),
            isNamed()
                ? "The incident names this deployment."
                : "Found by time: it is the service's last production deployment before the incident."));
  }
}
