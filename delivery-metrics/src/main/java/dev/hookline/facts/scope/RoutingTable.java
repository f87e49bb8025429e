package dev.hookline.facts.scope;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.Correction;
import dev.hookline.facts.deployment.RepositoryNames;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.facts.failure.AlertIncident;
import dev.hookline.facts.failure.IncidentCandidate;
import dev.hookline.facts.failure.MergedIncidents;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.Incident;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ServiceAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds an organisation's incidents, alerts and deployment reports, and maps each to its scope.
 * Objects that name the same service form a group, whose scope is determined only once. Not
 * thread-safe.
 */
final class RoutingTable {
  private record IssueId(String source, long id) {}

  private final Catalog catalog;
  private final Predicate<ModelObject> mayBeCorrected;
  private final Map<List<?>, Set<ModelObject>> groups = new LinkedHashMap<>();
  private final Map<List<?>, String> scopeByGroup = new HashMap<>();
  private final Map<String, Set<List<?>>> groupsByScope = new HashMap<>();
  private final Map<IssueId, Issue> issues = new HashMap<>();
  private final Map<IssueId, Set<IssueTransition>> transitions = new HashMap<>();
  private final Set<ModelObject> correctionCandidates = new HashSet<>();
  private final MergedIncidents incidents = new MergedIncidents();
  private ServiceDirectory directory;
  private CorrectionScopes corrections;

  RoutingTable(Catalog catalog) {
    this.catalog = catalog;
    this.mayBeCorrected = CorrectionScopes.candidates(catalog);
    this.directory = new ServiceDirectory(catalog, List.of(), List.of());
    this.corrections = new CorrectionScopes(directory, List.of());
  }

  /**
   * Applies removed and added objects, and returns the scopes whose objects have changed.
   *
   * @param added has no object in common with {@code removed}
   */
  Set<String> apply(
      Collection<ModelObject> removed, Collection<ModelObject> added, RepositoryNames names) {
    Set<String> changed = new HashSet<>();
    removed.forEach(object -> addAffectedScopes(object, changed));
    // Add before removing, so that replacing a group's only object does not delete the group.
    Set<List<?>> changedGroups = new HashSet<>();
    added.forEach(object -> store(object, /* isAdded= */ true, changedGroups));
    removed.forEach(object -> store(object, /* isAdded= */ false, changedGroups));
    boolean hasNewDirectory =
        names != directory.repositoryNames()
            || changedGroups.stream().anyMatch(group -> group.contains(DeploymentReport.class));
    if (hasNewDirectory) {
      directory = directory.with(names, reportOfEachGroup());
      changedGroups.addAll(groups.keySet());
    }
    changedGroups.forEach(group -> route(group, changed));
    if (hasNewDirectory
        || Stream.concat(removed.stream(), added.stream()).anyMatch(mayBeCorrected)) {
      applyCorrections(changed);
    }
    added.forEach(object -> addAffectedScopes(object, changed));
    for (ServiceAlert alert : correctedAlerts()) {
      // A corrected alert moves with all alerts of its incident. That set may change with any alert
      // or name in its home scope.
      if (hasNewDirectory || changed.contains(homeOf(alert))) {
        changed.addAll(List.of(homeOf(alert), corrections.scopeOf(alert)));
      }
    }
    return changed;
  }

  ServiceDirectory directory() {
    return directory;
  }

  /** Returns the corrections that are not ambiguous, with current repository names. */
  List<Correction> corrections() {
    return corrections.unambiguous();
  }

  /**
   * Returns the scopes that have objects in this table, either before or after corrections move
   * incidents between scopes.
   */
  Set<String> scopes() {
    Set<String> scopes = new HashSet<>(groupsByScope.keySet());
    scopes.addAll(corrections.moves().values());
    return scopes;
  }

  /**
   * Returns the objects routed to a scope: deployment and incident reports, alerts, incidents
   * (after {@link MergedIncidents#resolve}), and issues with their transitions.
   */
  List<ModelObject> objectsOf(String scope) {
    Map<ModelObject, String> moves = movesAffecting(scope);
    Stream<ModelObject> staying =
        objectsWithHome(scope)
            .filter(object -> object instanceof DeploymentReport || !moves.containsKey(object));
    Stream<ModelObject> moved =
        moves.keySet().stream().filter(incident -> moves.get(incident).equals(scope));
    List<ModelObject> objects = new ArrayList<>();
    for (ModelObject object : Stream.concat(staying, moved).toList()) {
      objects.add(object instanceof Incident incident ? incidents.resolve(incident) : object);
      if (object instanceof Issue issue) {
        objects.addAll(transitions.getOrDefault(idOf(issue), Set.of()));
      }
    }
    return objects;
  }

  private Stream<ModelObject> objectsWithHome(String scope) {
    return groupsByScope.getOrDefault(scope, Set.of()).stream()
        .flatMap(group -> groups.get(group).stream());
  }

  /**
   * Returns the new scope of each object that a correction moves. Several alerts can form one
   * incident, and a correction names only the first, so the others move with it. Alerts are
   * included only if they move into or out of {@code scope}.
   */
  private Map<ModelObject, String> movesAffecting(String scope) {
    Map<ModelObject, String> moves = new HashMap<>(corrections.moves());
    Set<String> homes = new HashSet<>();
    for (ServiceAlert alert : correctedAlerts()) {
      String target = moves.remove(alert);
      if (scope.equals(target) || scope.equals(homeOf(alert))) {
        homes.add(homeOf(alert));
      }
    }
    List<ServiceAlert> alerts = alertsIn(homes.stream().flatMap(this::objectsWithHome));
    // A rollout ends an unresolved alert, but the rollouts are not known here. So assume that an
    // unresolved alert of a known service ends immediately.
    for (AlertIncident incident :
        AlertIncident.group(
            alerts,
            directory,
            (suspects, start) -> suspects.isEmpty() ? Instant.MAX : start.plusMillis(1))) {
      String target = corrections.moves().get(incident.alerts().get(0));
      if (target != null) {
        incident.alerts().forEach(alert -> moves.put(alert, target));
      }
    }
    return moves;
  }

  private List<ServiceAlert> correctedAlerts() {
    return alertsIn(corrections.moves().keySet().stream());
  }

  private static List<ServiceAlert> alertsIn(Stream<ModelObject> objects) {
    return objects.filter(ServiceAlert.class::isInstance).map(ServiceAlert.class::cast).toList();
  }

  private String homeOf(ModelObject object) {
    return CorrectionScopes.homeOf(object, directory);
  }

  /** Returns the fields that decide an object's scope; null if no scope needs the object. */
  private @Nullable List<?> groupOf(ModelObject object) {
    return switch (object) {
      case DeploymentReport report when !report.status().equals("void") ->
          List.of(DeploymentReport.class, report.service(), report.repository());
      case IncidentReport report when !report.isVoid() -> List.of(report.service());
      case Incident incident -> List.of(incident.service());
      case ServiceAlert alert when catalog.incidents().matches(alert) ->
          List.of(catalog.incidents().serviceOf(alert));
      case Issue issue when IncidentCandidate.isIncident(issue, catalog) ->
          List.of(RepositoryKey.of(issue), issue.labels(), issue.components());
      default -> null;
    };
  }

  /**
   * Adds or removes an object. If that creates or empties the object's {@linkplain #groupOf group},
   * the group is added to {@code changedGroups}.
   */
  private void store(ModelObject object, boolean isAdded, Set<List<?>> changedGroups) {
    List<?> group = groupOf(object);
    if (group != null && update(groups, group, object, isAdded)) {
      changedGroups.add(group);
    }
    if (!isAdded) {
      correctionCandidates.remove(object);
    } else if (mayBeCorrected.test(object)) {
      correctionCandidates.add(object);
    }
    if (object instanceof IssueTransition transition) {
      update(transitions, idOf(transition), transition, isAdded);
    } else if (object instanceof Issue issue && isAdded) {
      issues.put(idOf(issue), issue);
    } else if (object instanceof Issue issue) {
      issues.remove(idOf(issue), issue);
    } else if (object instanceof Incident incident && isAdded) {
      incidents.add(incident);
    } else if (object instanceof Incident incident) {
      incidents.remove(incident);
    }
  }

  private void addAffectedScopes(ModelObject object, Set<String> scopes) {
    ModelObject routed =
        object instanceof IssueTransition transition ? issues.get(idOf(transition)) : object;
    if (routed != null && groupOf(routed) != null) {
      scopes.add(routed instanceof ServiceAlert ? homeOf(routed) : corrections.scopeOf(routed));
    }
    if (object instanceof Incident incident) {
      incidents.mergedInto(incident).forEach(merged -> scopes.add(corrections.scopeOf(merged)));
    }
  }

  private List<DeploymentReport> reportOfEachGroup() {
    return groups.values().stream()
        .map(objects -> objects.iterator().next())
        .filter(DeploymentReport.class::isInstance)
        .map(DeploymentReport.class::cast)
        .toList();
  }

  private void route(List<?> group, Set<String> changed) {
    Set<ModelObject> objects = groups.get(group);
    String scope = objects == null ? null : homeOf(objects.iterator().next());
    String previous = scope == null ? scopeByGroup.remove(group) : scopeByGroup.put(group, scope);
    if (previous != null && !previous.equals(scope)) {
      update(groupsByScope, previous, group, /* isAdded= */ false);
      changed.add(previous);
    }
    if (scope != null && !scope.equals(previous)) {
      update(groupsByScope, scope, group, /* isAdded= */ true);
      changed.add(scope);
    }
  }

  private void applyCorrections(Set<String> changed) {
    CorrectionScopes previous = corrections;
    corrections = new CorrectionScopes(directory, correctionCandidates);
    Set<ModelObject> moved =
        Stream.of(previous, corrections)
            .flatMap(version -> version.moves().keySet().stream())
            .collect(Collectors.toSet());
    for (ModelObject incident : moved) {
      if (!previous.scopeOf(incident).equals(corrections.scopeOf(incident))) {
        changed.add(previous.scopeOf(incident));
        changed.add(corrections.scopeOf(incident));
      }
    }
  }

  /**
   * Adds a value to a multimap or removes it, and returns whether that created or deleted the key.
   */
  private static <K, V> boolean update(Map<K, Set<V>> map, K key, V value, boolean isAdded) {
    Set<V> values = map.computeIfAbsent(key, unused -> new HashSet<>());
    if (isAdded) {
      return values.add(value) && values.size() == 1;
    }
    values.remove(value);
    return values.isEmpty() && map.remove(key) != null;
  }

  private static IssueId idOf(Issue issue) {
    return new IssueId(issue.origin().source(), issue.id());
  }

  private static IssueId idOf(IssueTransition transition) {
    return new IssueId(transition.origin().source(), transition.issueId());
  }
}
