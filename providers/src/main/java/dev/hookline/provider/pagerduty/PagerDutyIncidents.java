package dev.hookline.provider.pagerduty;

import dev.hookline.model.Incident;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.StateRank;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;

/** Reads the incident from a PagerDuty event. */
final class PagerDutyIncidents {
  static final List<String> PATHS =
      PathTree.paths(
          """
    event.data: id type number title status urgency created_at html_url
    event.data: service.summary resolve_reason.incident.id
    """);

  private PagerDutyIncidents() {}

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields().at("event.data");
    // In events about notes, responders and services, the data is not an incident.
    boolean isIncident =
        fields.string("type").equals("incident") || fields.number("number").isPresent();
    boolean resolved = event.type().equals("incident.resolved");
    if (!isIncident
        || fields.id("id").isEmpty()
        || event.time().source() == EventTimeSource.RECEIVED
        // Only the incident.resolved event has the time of the resolution, so later events about a
        // resolved incident must not replace its row.
        || (!resolved && fields.string("status").equals("resolved"))) {
      return List.of();
    }
    Instant at = event.time().payloadTime();
    return List.of(
        new Incident(
            event.latest(at, StateRank.of(event.type().equals("incident.triggered"), resolved)),
            fields.id("id"),
            fields.number("number").orElse(0),
            fields.text("service.summary"),
            fields.text("title"),
            fields.string("urgency"),
            fields.time("created_at").orElse(at),
            resolved ? at : null,
            resolved ? fields.id("resolve_reason.incident.id") : "",
            fields.text("html_url")));
  }
}
