package dev.hookline.facts.failure;

import dev.hookline.facts.catalog.Catalog;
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

/** The alerts of one service that overlap in time. The first alert gives the incident its id. */
public final class AlertIncident {

  /** How long an alert without a resolve lasts. A silenced alert never gets a resolve. */
  private static final Duration UNRESOLVED_DURATION = Duration.ofHours(24);

  /** How much later another replica of Prometheus may see the start of the same alert. */
  private static final Duration MAX_REPLICA_LAG = Duration.ofMinutes(5);

  private final String service;
  private final Suspects suspects;
  private final List<ServiceAlert> alerts = new ArrayList<>();
  private Instant endsAt = Instant.MIN;
  private boolean isResolved = true;

  private AlertIncident(String service, Suspects suspects) {
    this.service = service;
    this.suspects = suspects;
  }

  /** Groups the alerts whose severity counts. The result does not depend on their order. */
  public static List<AlertIncident> group(
      Collection<ServiceAlert> alerts, ServiceDirectory directory) {
    Catalog.Incidents rules = directory.catalog().incidents();
    List<ServiceAlert> sorted =
        alerts.stream()
            .filter(rules::matches)
            .sorted(Comparator.comparing(ServiceAlert::startedAt).thenComparing(ServiceAlert::id))
            .toList();
    Resolves resolves = new Resolves(sorted);
    Map<String, List<?>> servicesByName = new HashMap<>();
    Map<List<?>, AlertIncident> latestByService = new HashMap<>();
    List<AlertIncident> incidents = new ArrayList<>();
    for (ServiceAlert alert : sorted) {
      String name = rules.serviceOf(alert);
      List<?> service = servicesByName.computeIfAbsent(name, unused -> identify(name, directory));
      AlertIncident incident = latestByService.get(service);
      if (incident == null || alert.startedAt().isAfter(incident.endsAt)) {
        incident = new AlertIncident(name, Suspects.ofService(name, directory));
        latestByService.put(service, incident);
        incidents.add(incident);
      }
      incident.add(alert, resolves.of(alert));
    }
    return incidents;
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
        first.origin().source(),
        first.id(),
        first.key(service),
        first.title(),
        List.of(first.title(), first.label("alertname")),
        suspects,
        first.startedAt(),
        isResolved ? endsAt : null,
        endsAt,
        /* namedDeployment= */ "",
        /* whyNot= */ null,
        first.url(),
        "incident:" + first.id());
  }

  private void add(ServiceAlert alert, Optional<Instant> resolvedAt) {
    alerts.add(alert);
    isResolved &= resolvedAt.isPresent();
    endsAt = Timeline.max(endsAt, resolvedAt.orElse(alert.startedAt().plus(UNRESOLVED_DURATION)));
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
