package dev.hookline.provider;

import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.Timestamps;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the event time in a payload. docs/reference/event-fields.md lists the same rules. */
public final class EventTimeTable {

  private final List<EventTimeRule> rules;
  private final Map<String, Map<String, List<String>>> byType = new HashMap<>();
  private final ChronoUnit epochUnit;

  /**
   * Creates a table.
   *
   * @param epochUnit the unit of numeric timestamps
   * @throws IllegalArgumentException if two rules have the same event type and condition
   */
  public EventTimeTable(ChronoUnit epochUnit, List<EventTimeRule> rules) {
    this.epochUnit = epochUnit;
    this.rules = List.copyOf(rules);
    for (EventTimeRule rule : rules) {
      List<String> previous =
          byType
              .computeIfAbsent(rule.eventType(), type -> new HashMap<>())
              .put(rule.when(), rule.paths());
      if (previous != null) {
        throw new IllegalArgumentException(
            "duplicate rule for " + rule.eventType() + ", " + rule.when());
      }
    }
  }

  /** Returns the rules in their original order. */
  public List<EventTimeRule> rules() {
    return rules;
  }

  /** Returns all fields that may hold the time of this event type. */
  public Set<String> paths(String eventType) {
    Set<String> paths = new LinkedHashSet<>();
    pathsByCondition(eventType).values().forEach(paths::addAll);
    return paths;
  }

  /**
   * Returns the first valid time in the matching rule's fields; empty if there is none.
   *
   * @param when the action or condition
   */
  public Optional<Instant> read(String eventType, String when, Fields fields) {
    Map<String, List<String>> byCondition = pathsByCondition(eventType);
    List<String> paths =
        byCondition.getOrDefault(when, byCondition.getOrDefault(EventTimeRule.ANY, List.of()));
    return paths.stream()
        .flatMap(path -> Timestamps.read(fields, path, epochUnit).stream())
        .findFirst();
  }

  private Map<String, List<String>> pathsByCondition(String eventType) {
    return byType.getOrDefault(eventType, byType.getOrDefault(EventTimeRule.ANY, Map.of()));
  }
}
