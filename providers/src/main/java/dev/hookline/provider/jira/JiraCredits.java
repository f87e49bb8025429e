package dev.hookline.provider.jira;

import dev.hookline.provider.Actor;
import dev.hookline.provider.Metric;
import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.json.Fields;
import java.util.List;
import java.util.Map;

/**
 * Computes what Jira events add to the hourly activity counts, as defined in
 * docs/reference/events.md#hourly-activity-per-person.
 */
final class JiraCredits {
  static final String CREATOR = "issue.fields.creator";

  private JiraCredits() {}

  /** Returns whether the event is an update that gives an unresolved issue a resolution. */
  static boolean isResolved(String eventType, Fields fields) {
    return eventType.equals("jira:issue_updated") && JiraChangelog.setsResolution(fields);
  }

  /** Returns what an event adds to the hourly activity counts, and for whom. */
  static Credit read(String eventType, Actor user, Fields fields) {
    if (eventType.equals("jira:issue_created")) {
      Actor creator = JiraAccounts.first(fields, List.of(CREATOR));
      boolean hasCreator = !creator.equals(Actor.NONE) && !creator.equals(Actor.GHOST);
      return Credit.to(hasCreator ? creator : user, Map.of(Metric.ISSUES_CREATED, 1L));
    }
    return isResolved(eventType, fields)
        ? Credit.to(user, Map.of(Metric.ISSUES_RESOLVED, 1L))
        : Credit.NOTHING;
  }
}
