package dev.hookline.facts.failure;

import dev.hookline.model.Incident;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks incidents that were merged into other incidents in an on-call tool. If A was merged into
 * B, A ends when B is resolved, even if they belong to different services.
 */
public final class MergedIncidents {

  private static final int MAX_MERGES = 10;

  private final Map<String, Incident> byId = new HashMap<>();
  private final Map<String, Set<Incident>> byTargetId = new HashMap<>();

  /** Adds an incident, or a new version of it. */
  public void add(Incident incident) {
    byId.put(incident.id(), incident);
    if (!incident.mergedInto().isEmpty()) {
      byTargetId.computeIfAbsent(incident.mergedInto(), id -> new HashSet<>()).add(incident);
    }
  }

  /** Removes the given version of an incident, but keeps a newer version that was added since. */
  public void remove(Incident incident) {
    byId.remove(incident.id(), incident);
    byTargetId.getOrDefault(incident.mergedInto(), new HashSet<>()).remove(incident);
  }

  /** Returns the incidents that were merged into an incident, directly or through others. */
  public Set<Incident> mergedInto(Incident target) {
    Set<Incident> merged = new HashSet<>();
    List<Incident> targets = List.of(target);
    for (int i = 0; i < MAX_MERGES && !targets.isEmpty(); i++) {
      targets =
          targets.stream()
              .flatMap(incident -> byTargetId.getOrDefault(incident.id(), Set.of()).stream())
              .toList();
      merged.addAll(targets);
    }
    return merged;
  }

  /**
   * Returns a copy of an incident with {@code mergedInto} cleared. If the incident was merged into
   * another, the copy has the resolution time of that other incident, following further merges.
   */
  public Incident resolve(Incident incident) {
    Incident target = incident;
    for (int i = 0; i < MAX_MERGES && target != null && !target.mergedInto().isEmpty(); i++) {
      target = byId.get(target.mergedInto());
    }
    return new Incident(
        incident.origin(),
        incident.id(),
        incident.number(),
        incident.service(),
        incident.title(),
        incident.urgency(),
        incident.createdAt(),
        target == null ? null : target.resolvedAt(),
        /* mergedInto= */ "",
        incident.url());
  }
}
