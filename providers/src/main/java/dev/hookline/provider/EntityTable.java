package dev.hookline.provider;

import dev.hookline.provider.json.Fields;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds the id of the entity that an event is about, such as a pull request.
 * docs/reference/events.md lists the same rules.
 */
public final class EntityTable {
  private final List<EntityRule> rules;
  private final Map<String, EntityRule> byType;

  /** Creates a table. No two rules may have the same event type. */
  public EntityTable(List<EntityRule> rules) {
    this.rules = List.copyOf(rules);
    this.byType = rules.stream().collect(Collectors.toMap(EntityRule::eventType, rule -> rule));
  }

  /** Returns the rules in their original order. */
  public List<EntityRule> rules() {
    return rules;
  }

  /** Returns the fields that may hold the entity's id, in order of preference. */
  public List<String> paths(String eventType) {
    EntityRule rule = byType.get(eventType);
    return rule == null ? List.of() : rule.paths();
  }

  /**
   * Returns the entity id, such as {@code pull_request:1234}; empty if the event type has no rule
   * or the payload has no numeric id.
   */
  public String read(String eventType, Fields fields) {
    for (String path : paths(eventType)) {
      if (fields.number(path).isPresent()) {
        return byType.get(eventType).kind() + ":" + fields.number(path).getAsLong();
      }
    }
    return "";
  }
}
