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
 * The alerts of one service that overlap in time. The first alert gives the incident its id. An
 * alert that does not count stays alone, so that its row can say why.
 */
public final class AlertIncident {

  /** How long an alert without a resolve lasts at most. A silenced alert never gets a resolve. */
  private static final Duration UNRESOLVED_DURATION = Duration.ofHours(24);

  /** How much later another replica of Prometheus may see the start of the same alert. */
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
   * Groups the alerts whose severity counts. The result does not depend on their order.
   *
   * @param nextRollout gives the time of the suspects' first rollout after a time, or {@link
   *     Instant#MAX}. That rollout ends an alert without a resolve.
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
   * Returns a key that is equal for the aliases of a service, in upper or lower case. Different
   * names that fit no service have different keys.
   */
  private static List<?> identify(String name, ServiceDirectory directory) {
    String lowerName = name.toLowerCase(Locale.ROOT);
    Suspects suspects = Suspects.ofService(lowerName, directory);
    return List.of(suspects, suspects.isEmpty() ? lowerName : "");
  }

  /** Returns its alerts, oldest first. */
  public List<ServiceAlert> alerts() {
    return Collections.unmodifiableList(alerts);
  }

  /** Returns the incident, which is resolved only if all its alerts are. */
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

  /** An alert that starts with the rollout that ends this incident belongs to that rollout. */
  private boolean isOverAt(Instant time) {
    return isResolved ? time.isAfter(endsAt) : !time.isBefore(endsAt);
  }

  private void add(ServiceAlert alert, Optional<Instant> resolvedAt, Instant nextRolloutAt) {
    alerts.add(alert);
    isResolved &= resolvedAt.isPresent();
    Instant assumedEnd = Timeline.min(nextRolloutAt, alert.startedAt().plus(UNRESOLVED_DURATION));
    endsAt = Timeline.max(endsAt, resolvedAt.orElse(assumedEnd));
  }

  /**
   * Finds the resolve of an alert. Replicas of Prometheus disagree about an alert's start, so its
   * resolve can name another start than its firing notification did.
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
