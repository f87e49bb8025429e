package dev.hookline.provider.jira;

import dev.hookline.provider.Actor;
import dev.hookline.provider.Credits;
import dev.hookline.provider.Metric;
import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.util.List;
import java.util.Map;

/**
 * Computes the metric counts of Jira events, as defined in docs/reference/hourly-metrics.md.
 * Comments are not counted, so it does not matter that Server sends them twice ({@code
 * comment_created} and {@code jira:issue_updated}).
 */
final class JiraCredits {

  static final String CREATOR = "issue.fields.creator";

  private static final String ITEMS = "changelog.items";
  private static final String RESOLUTION = "resolution";

  private JiraCredits() {}

  /**
   * Adds the changelog items that set a resolution. It reads the ids in {@code from} and {@code
   * to}, not the label in {@code toString}.
   */
  static PathTree withResolutions(PathTree tree) {
    return tree.withElements(
        ITEMS, List.of("field", "fieldId", "from", "to"), JiraCredits::setsResolution);
  }

  /** Returns whether the change set the resolution of an unresolved issue. */
  static boolean isResolved(String eventType, Fields fields) {
    return eventType.equals("jira:issue_updated") && !fields.elements(ITEMS).isEmpty();
  }

  /** Returns the counts of an event. */
  static Credit read(String eventType, Actor user, Fields fields) {
    if (eventType.equals("jira:issue_created")) {
      Actor creator = JiraAccounts.first(fields, List.of(CREATOR));
      boolean named = !creator.equals(Actor.NONE) && !creator.equals(Actor.GHOST);
      return Credits.to(named ? creator : user, Map.of(Metric.ISSUES_CREATED, 1L));
    }
    return isResolved(eventType, fields)
        ? Credits.to(user, Map.of(Metric.ISSUES_RESOLVED, 1L))
        : Credit.NOTHING;
  }

  /** Falls back to the field's name, because old Server payloads have no fieldId. */
  private static boolean setsResolution(Fields item) {
    String field = item.id("fieldId").isEmpty() ? item.id("field") : item.id("fieldId");
    return field.equals(RESOLUTION)
        && !item.value("from").isPresent()
        && item.value("to").isPresent();
  }
}
