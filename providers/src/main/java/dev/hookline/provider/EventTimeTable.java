package dev.hookline.provider;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.Timestamps;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the event time in a payload. docs/reference/events.md lists the same rules. */
public final class EventTimeTable {
  private final List<EventTimeRule> rules;
  private final Map<String, Map<String, List<String>>> byType;
  private final ChronoUnit epochUnit;

  /**
   * Creates a table. No two rules may have the same event type and {@link EventTimeRule#when}.
   *
   * @param epochUnit the unit of numeric timestamps
   */
  public EventTimeTable(ChronoUnit epochUnit, List<EventTimeRule> rules) {
    this.epochUnit = epochUnit;
    this.rules = List.copyOf(rules);
    this.byType =
        rules.stream()
            .collect(
                groupingBy(
                    EventTimeRule::eventType, toMap(EventTimeRule::when, EventTimeRule::paths)));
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
   * Returns the event time from a payload, or empty if it has none. The rule for the event type and
   * action lists the fields to try, and the first valid time wins.
   *
   * @param when the event's action, or a provider's special case such as {@code closed, merged}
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
