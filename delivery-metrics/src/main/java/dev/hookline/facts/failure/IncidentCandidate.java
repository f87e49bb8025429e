package dev.hookline.facts.failure;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.Correction;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.facts.row.IncidentFact;
import dev.hookline.facts.row.IssueFact;
import dev.hookline.model.Incident;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.Issue;
import dev.hookline.model.ModelObject;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An incident before it is attributed to a rollout, in a common form for all sources: issues,
 * on-call tools, alerts and Hookline's reporting API.
 *
 * @param words its title, labels and Jira components, which are matched against the catalog's
 *     {@code incidents.external}
 * @param reworkUntil the end of the incident, up to which rollouts count as rework. For an
 *     unresolved alert this is an assumed end, and for any other unresolved incident it is null.
 * @param namedDeployment the id of the deployment that the incident names as its cause; may be
 *     empty
 * @param whyNot why the incident cannot count against any deployment, such as "duplicate"; null if
 *     it can
 */
public record IncidentCandidate(
    IncidentFact.Ids ids,
    String title,
    List<String> words,
    Suspects suspects,
    Instant openedAt,
    @Nullable Instant resolvedAt,
    @Nullable Instant reworkUntil,
    String namedDeployment,
    @Nullable String whyNot) {

  /**
   * Returns whether an issue matches the catalog's definition of an incident and is not deleted.
   */
  public static boolean isIncident(Issue issue, Catalog catalog) {
    return !issue.deleted() && catalog.incidents().matches(issue.type(), issue.labels());
  }

  /**
   * Creates an incident from an issue, taking the key and the resolution from the issue's fact row.
   */
  public static IncidentCandidate of(Issue issue, IssueFact fact, Suspects suspects) {
    String whyNot =
        switch (Objects.requireNonNullElse(fact.whyNot(), "")) {
          case "closed as duplicate" -> "duplicate";
          case "closed as not planned" -> "not planned";
          default -> null;
        };
    List<String> words = Patterns.namesOfLabels(issue.labels());
    words.addAll(issue.components());
    words.add(issue.title());
    return new IncidentCandidate(
        idsOf(
            issue, Long.toString(issue.id()), fact.issueKey(), "issue:" + issue.id(), issue.url()),
        issue.title(),
        words,
        suspects,
        issue.createdAt(),
        fact.resolvedAt(),
        fact.resolvedAt(),
        issue.namedDeployment(),
        whyNot);
  }

  /**
   * Converts an incident from an on-call tool such as PagerDuty. Pass it through {@link
   * MergedIncidents#resolve} first, so that a merged incident has the right end time.
   */
  public static IncidentCandidate of(Incident incident, Suspects suspects) {
    return new IncidentCandidate(
        idsOf(
            incident,
            incident.id(),
            incident.key(),
            "incident:" + incident.number(),
            incident.url()),
        incident.title(),
        List.of(incident.title()),
        suspects,
        incident.createdAt(),
        incident.resolvedAt(),
        incident.resolvedAt(),
        "",
        incident.urgency().equals("low") ? "low urgency" : null);
  }

  /** Creates an incident from one that was sent to Hookline's reporting API. */
  public static IncidentCandidate of(IncidentReport report, Suspects suspects) {
    return new IncidentCandidate(
        idsOf(report, report.id(), report.id(), "incident:" + report.id(), report.url()),
        report.title(),
        List.of(report.title()),
        suspects,
        report.openedAt(),
        report.resolvedAt(),
        report.resolvedAt(),
        report.deployment(),
        null);
  }

  /**
   * Returns a copy with the start and end times that a correction sets. If the start would be after
   * the end, it is moved to the end.
   */
  IncidentCandidate withTimesOf(Correction correction) {
    Instant start = Objects.requireNonNullElse(correction.openedAt(), openedAt);
    Instant end = correction.resolvedAt() == null ? resolvedAt : correction.resolvedAt();
    return new IncidentCandidate(
        ids,
        title,
        words,
        suspects,
        end != null && end.isBefore(start) ? end : start,
        end,
        correction.resolvedAt() == null ? reworkUntil : end,
        namedDeployment,
        whyNot);
  }

  boolean isIssue() {
    return ids.entityId().startsWith("issue:");
  }

  static IncidentFact.Ids idsOf(
      ModelObject object, String id, String key, String entityId, String url) {
    String source = object.origin().source();
    return new IncidentFact.Ids(source, id, source + ":" + id, key, entityId, url);
  }
}
