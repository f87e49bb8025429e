package dev.hookline.provider.jira;

import dev.hookline.provider.EventKey;
import dev.hookline.provider.json.Fields;
import java.util.List;
import java.util.Map;

/**
 * Computes the {@linkplain EventKey keys} by which an import recognises Jira events that are
 * already stored. A key consists of the event type and the id of the issue, changelog entry or
 * comment.
 */
public final class JiraKeys {
  /** The event type of a new issue. */
  public static final String CREATED = "jira:issue_created";

  /** The event type of a changed issue. */
  public static final String UPDATED = "jira:issue_updated";

  /** The event type of a new comment. */
  public static final String COMMENTED = "comment_created";

  private static final String ISSUE = "issue.id";
  private static final String UPDATED_AT = "issue.fields.updated";
  private static final Map<String, String> IDS =
      Map.of(CREATED, ISSUE, UPDATED, "changelog.id", COMMENTED, "comment.id");

  private JiraKeys() {}

  static List<String> paths(String eventType) {
    if (eventType.equals(UPDATED)) {
      return List.of(IDS.get(UPDATED), ISSUE, UPDATED_AT);
    }
    return IDS.containsKey(eventType) ? List.of(IDS.get(eventType)) : List.of();
  }

  static List<EventKey> read(String eventType, Fields fields) {
    long id = IDS.containsKey(eventType) ? fields.number(IDS.get(eventType)).orElse(0) : 0;
    if (id == 0 && eventType.equals(UPDATED)) {
      return state(fields);
    }
    return id == 0 ? List.of() : List.of(new EventKey(eventType + "::" + id, 0));
  }

  /**
   * Returns the import key of a {@code jira:issue_updated} event that has no changelog id. The key
   * consists of the issue's id and its update time.
   */
  private static List<EventKey> state(Fields fields) {
    long issue = fields.number(ISSUE).orElse(0);
    return fields
        .time(UPDATED_AT)
        .filter(at -> issue != 0)
        .map(at -> new EventKey(UPDATED + ":state:" + issue + ":" + at.toEpochMilli(), 0))
        .stream()
        .toList();
  }
}
