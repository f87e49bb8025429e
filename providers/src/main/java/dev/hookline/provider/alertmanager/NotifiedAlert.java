package dev.hookline.provider.alertmanager;

import dev.hookline.model.Limits;
import dev.hookline.model.ServiceAlert;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.StateRank;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One element of the {@code alerts} array in an Alertmanager notification. Call {@link #validate}
 * before the other methods.
 */
record NotifiedAlert(Fields fields) {

  static final PathTree FIELDS = withAlerts("truncatedAlerts");

  /** Selects a top-level field and the alerts. */
  static PathTree withAlerts(String field) {
    return PathTree.of(List.of(field))
        .withElements(
            "alerts",
            List.of(
                "status",
                "fingerprint",
                "startsAt",
                "endsAt",
                "generatorURL",
                "labels",
                "labels.alertname",
                "labels.severity",
                "annotations.summary"),
            alert -> true);
  }

  static List<NotifiedAlert> allOf(Fields notification) {
    return notification.elements("alerts").stream().map(NotifiedAlert::new).toList();
  }

  Optional<String> validate() {
    if (fields.string("fingerprint").isEmpty()) {
      return Optional.of("'alerts[].fingerprint' must be a string; send the default payload");
    }
    if (!isResolved() && !fields.string("status").equals("firing")) {
      return Optional.of("'alerts[].status' must be firing or resolved");
    }
    List<String> times = isResolved() ? List.of("startsAt", "endsAt") : List.of("startsAt");
    return times.stream()
        .filter(name -> fields.time(name).isEmpty())
        .map(name -> "'alerts[]." + name + "' must be an RFC 3339 time from 1970 to 2099")
        .findFirst();
  }

  String id() {
    return Limits.id(fields.string("fingerprint") + "-" + startedAt().toEpochMilli());
  }

  Instant startedAt() {
    return fields.time("startsAt").orElseThrow();
  }

  /**
   * Returns when the alert was resolved, or when it started if it is still firing. The result is
   * never before the start, so the resolved state always replaces the firing state.
   */
  Instant changedAt() {
    Instant start = startedAt();
    return isResolved() ? fields.time("endsAt").filter(start::isBefore).orElse(start) : start;
  }

  ServiceAlert toObject(ParsedEvent event) {
    String severity = fields.string("labels.severity");
    return new ServiceAlert(
        event.latest(changedAt(), StateRank.of(/* justCreated= */ true, isResolved())),
        id(),
        fields.string("fingerprint"),
        fields.firstText("annotations.summary", "labels.alertname"),
        severity.isEmpty() ? "unset" : severity,
        fields.entries("labels"),
        startedAt(),
        isResolved() ? changedAt() : null,
        fields.text("generatorURL"));
  }

  private boolean isResolved() {
    return fields.string("status").equals("resolved");
  }
}
