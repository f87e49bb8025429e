package dev.hookline.facts.failure;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.deployment.AlertEnvironments;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.model.ServiceAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * An incident formed from the overlapping alerts of one service. It has the id of its first alert.
 * An ignored or non-production alert forms a separate incident, whose row shows why it does not
 * count.
 */
public final class AlertIncident {

  /**
   * The longest time that an alert is assumed to last if no "resolved" notification arrives, as
   * happens when the alert is silenced.
   */
  private static final Duration UNRESOLVED_DURATION = Duration.ofHours(24);

  /**
   * The maximum difference between the start times that two Prometheus replicas report for the same
   * alert.
   */
  private static final Duration MAX_REPLICA_LAG = Duration.ofMinutes(5);

  private final String service;
  private final Suspects suspects;
  private final @Nullable String whyNot;
  private final List<ServiceAlert> alerts = new ArrayList<>();
  private Instant endsAt = Instant.MIN;
  private boolean isResolved = true;

  private AlertIncident(String service, Suspects suspects, @Nullable String whyNot) {
    this.service = service;
    this.whyNot = whyNot;
    this.suspects = suspects;
  }

  /**
   * Groups alerts into incidents, skipping alerts whose severity the catalog does not count. The
   * result does not depend on the order of the alerts.
   *
   * @param nextRollout returns when the given services next rolled out after the given time, or
   *     {@link Instant#MAX}. An unresolved alert is assumed to end with that rollout, but after 24
   *     hours at the latest.
   */
  public static List<AlertIncident> group(
      Collection<ServiceAlert> alerts,
      ServiceDirectory directory,
      BiFunction<Suspects, Instant, Instant> nextRollout) {
    AlertEnvironments environments = new AlertEnvironments(directory.catalog());
    Catalog.Incidents rules = directory.catalog().incidents();
    List<ServiceAlert> sorted =
        alerts.stream()
            .filter(rules::matches)
            .sorted(Comparator.comparing(ServiceAlert::startedAt).thenComparing(ServiceAlert::id))
            .toList();
    Resolves resolves = new Resolves(sorted);
    Map<String, List<?>> servicesByName = new HashMap<>();
    Map<List<?>, AlertIncident> latestByGroup = new HashMap<>();
    List<AlertIncident> incidents = new ArrayList<>();
    for (ServiceAlert alert : sorted) {
      String name = rules.serviceOf(alert);
      List<?> service = servicesByName.computeIfAbsent(name, unused -> identify(name, directory));
      String whyNot = whyNot(alert, rules, environments);
      List<?> group = whyNot == null ? service : List.of(service, whyNot, alert.fingerprint());
      AlertIncident incident = latestByGroup.get(group);
      if (incident == null || incident.isOverAt(alert.startedAt())) {
        incident = new AlertIncident(name, Suspects.ofService(name, directory), whyNot);
        latestByGroup.put(group, incident);
        incidents.add(incident);
      }
      incident.add(
          alert, resolves.of(alert), nextRollout.apply(incident.suspects, alert.startedAt()));
    }
    return incidents;
  }

  private static @Nullable String whyNot(
      ServiceAlert alert, Catalog.Incidents rules, AlertEnvironments environments) {
    if (!environments.of(alert).counts()) {
      return "not production";
    }
    return rules.ignoredAlerts().matches(alert.label("alertname")) ? "ignored alert" : null;
  }

  /**
   * Returns a grouping key for a service name. All aliases of a service have the same key, ignoring
   * case, and each unknown name has a key of its own.
   */
  private static List<?> identify(String name, ServiceDirectory directory) {
    String lowerName = name.toLowerCase(Locale.ROOT);
    Suspects suspects = Suspects.ofService(lowerName, directory);
    return List.of(suspects, suspects.isEmpty() ? lowerName : "");
  }

  /** Returns the alerts of this incident, oldest first. */
  public List<ServiceAlert> alerts() {
    return Collections.unmodifiableList(alerts);
  }

  /**
   * Converts this incident to the form that all incident sources share. It is resolved only if all
   * its alerts are.
   */
  public IncidentCandidate candidate() {
    ServiceAlert first = alerts.get(0);
    return new IncidentCandidate(
        IncidentCandidate.idsOf(
            first, first.id(), first.key(service), "incident:" + first.id(), first.url()),
        first.title(),
        List.of(first.title(), first.label("alertname")),
        suspects,
        first.startedAt(),
        isResolved ? endsAt : null,
        endsAt,
        /* namedDeployment= */ "",
        whyNot);
  }

  /**
   * Returns whether an alert that starts at the given time is too late to join this incident. An
   * alert that starts exactly at the incident's end still joins it if the incident was resolved,
   * but not if the end is only assumed.
   */
  private boolean isOverAt(Instant time) {
    return isResolved ? time.isAfter(endsAt) : !time.isBefore(endsAt);
  }

  private void add(ServiceAlert alert, Optional<Instant> resolvedAt, Instant nextRolloutAt) {
    alerts.add(alert);
    isResolved &= resolvedAt.isPresent();
    endsAt = Timeline.max(endsAt, resolvedAt.orElse(assumedEnd(alert.startedAt(), nextRolloutAt)));
  }

  static Instant assumedEnd(Instant start, Instant nextRolloutAt) {
    return Timeline.min(nextRolloutAt, start.plus(UNRESOLVED_DURATION));
  }

  /**
   * Finds when an alert was resolved. Prometheus replicas disagree about an alert's start, so the
   * resolved notification can have a different start time than the firing notification.
   */
  private static final class Resolves {
    private final Map<String, NavigableMap<Instant, Instant>> startsByEnd = new HashMap<>();

    Resolves(List<ServiceAlert> alerts) {
      for (ServiceAlert alert : alerts) {
        if (alert.resolvedAt() != null) {
          startsByEnd
              .computeIfAbsent(alert.fingerprint(), unused -> new TreeMap<>())
              .merge(alert.resolvedAt(), alert.startedAt(), Timeline::min);
        }
      }
    }

    Optional<Instant> of(ServiceAlert alert) {
      if (alert.resolvedAt() != null) {
        return Optional.of(alert.resolvedAt());
      }
      Instant latestStart = alert.startedAt().plus(MAX_REPLICA_LAG);
      return Optional.ofNullable(startsByEnd.get(alert.fingerprint()))
          .map(resolves -> resolves.higherEntry(alert.startedAt()))
          .filter(resolve -> !resolve.getValue().isAfter(latestStart))
          .map(Map.Entry::getKey);
    }
  }
}
