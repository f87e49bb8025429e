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
 * An incident from any source: an issue, an on-call tool, alerts or the API.
 *
 * @param words its title, labels and components, which {@code incidents.external} may match
 * @param reworkUntil its resolution, or else its assumed end; null if it has neither
 * @param namedDeployment id of the deployment that it blames; may be empty
 * @param whyNot why it fails no deployment, whatever was deployed; null if it may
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

  /** Returns whether an issue is an incident by the catalog, and is not deleted. */
  public static boolean isIncident(Issue issue, Catalog catalog) {
    return !issue.deleted() && catalog.incidents().matches(issue.type(), issue.labels());
  }

  /** Returns the incident that an issue stands for, with the key and resolution of its fact. */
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

  /** Returns the incident of an on-call tool, after {@link MergedIncidents#resolve}. */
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

  /** Returns the incident that a report to the API stands for. */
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

  /** Returns the incident with the times of a correction. It never starts after its end. */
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
