package dev.hookline.reports.trace;

import dev.hookline.panels.ResultRow;
import dev.hookline.reports.trace.TimelineBuilder.Label;
import dev.hookline.reports.trace.TracePage.Property;
import dev.hookline.reports.trace.TracePage.Section;
import java.time.Instant;
import java.util.List;

/**
 * Builds the page of an incident, which shows the linked deployment, that deployment's changes, and
 * the recovery.
 */
final class IncidentPage {

  private final FactQueries facts;
  private final ResultRow incident;
  private final Wording wording;

  IncidentPage(FactQueries facts, ResultRow incident, Wording wording) {
    this.facts = facts;
    this.incident = incident;
    this.wording = wording;
  }

  TracePage page(List<TracePage.Offer> corrections) {
    ResultRow cause = facts.deployment(incident.text("deployment_key"));
    return new TracePage(
        Wording.incidentTitle(incident),
        incident.text("title"),
        ListItemFactory.statusOfIncident(incident),
        answer(cause) + Wording.correction(incident),
        Wording.url(incident),
        incident.text("entity_id"),
        properties(cause),
        timeline(cause),
        cause.exists() ? sections(cause) : List.of(),
        corrections);
  }

  private String answer(ResultRow cause) {
    Instant opened = incident.time("opened_at");
    Instant resolved = incident.timeOrNull("resolved_at");
    // A silenced alert sends no resolved notification, so it may have ended long ago.
    String open =
        incident.text("source").equals("alertmanager") ? "Without a resolve for " : "Open for ";
    String state =
        resolved == null
            ? open + Wording.duration(opened, wording.now())
            : "Resolved after " + Wording.duration(opened, resolved);
    if (!cause.exists()) {
      return state + "; it is linked to no deployment.";
    }
    Instant live = cause.time("live_at");
    return isLinkedByTime()
        ? "%s; the likely cause is the deployment of %s %s before it."
            .formatted(state, cause.text("service"), Wording.duration(live, opened))
        : "%s; %s names the deployment of %s on %s as its cause."
            .formatted(
                state,
                incident.text("link_method").equals("correction") ? "the catalog" : "it",
                cause.text("service"),
                wording.time(live));
  }

  private boolean isLinkedByTime() {
    return incident.text("link_method").equals("time");
  }

  private TimelineBuilder.Drawing timeline(ResultRow cause) {
    TimelineBuilder timeline = new TimelineBuilder(wording);
    Instant opened = incident.time("opened_at");
    Instant resolved = incident.timeOrNull("resolved_at");
    timeline.focusOn(opened);
    timeline.focusOn(resolved);
    if (cause.exists()) {
      Instant live = cause.time("live_at");
      timeline.focusOn(live);
      timeline.addStep(live, "", ListItemFactory.deployedTo(cause, cause.text("environment")));
      if (live.isBefore(opened)) {
        timeline.addWait("pickup", new Label("Before the incident", "live → opened"), live, opened);
      }
    }
    timeline.addWait(
        "failure",
        new Label("Incident", resolved == null ? "opened → now" : "opened → resolved"),
        opened,
        resolved);
    timeline.addStep(opened, "bad", new Label("Opened"));
    timeline.addStep(resolved, "good", new Label("Resolved"));
    FailureSteps.addTo(timeline, cause);
    return timeline.draw();
  }

  private List<Property> properties(ResultRow cause) {
    String service = incident.text("service");
    return List.of(
        service.isEmpty()
            ? Property.of("May be about", String.join(", ", incident.texts("services")))
            : Property.of("Service", service, cause.exists() ? "service:" + service : ""),
        Property.of("Recovery time", recovery(cause)),
        Property.of("In the metrics", Wording.counted(incident)));
  }

  private static String recovery(ResultRow cause) {
    if (!cause.isTrue("failed")) {
      return "";
    }
    Instant recovered = cause.timeOrNull("recovered_at");
    return recovered == null
        ? "Not recovered yet"
        : Wording.duration(cause.time("live_at"), recovered) + " from the deployment";
  }

  private List<Section> sections(ResultRow cause) {
    ListItemFactory items = new ListItemFactory(wording);
    return List.of(
        items.changes(
            "Changes of that deployment",
            facts.changesOf(cause),
            cause,
            "No change is known to have gone live with it."),
        new Section(
            isLinkedByTime() ? "Likely cause" : "Cause",
            List.of(items.deployment("Deployment of " + cause.text("service"), cause)),
            switch (incident.text("link_method")) {
              case "named" -> "The incident names this deployment.";
              case "correction" -> "A correction in the catalog names this deployment.";
              default ->
                  "Found by time: it is the service's last production deployment before the incident.";
            }));
  }
}
