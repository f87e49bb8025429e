package dev.hookline.provider.jira;

import dev.hookline.provider.EventKey;
import dev.hookline.provider.json.Fields;
import java.util.List;
import java.util.Map;

/** The import keys of Jira's events: the id of the issue, the changelog's entry or the comment. */
public final class JiraKeys {

  /** The event type of a new issue. */
  public static final String CREATED = "jira:issue_created";

  /** The event type of a changed issue. */
  public static final String UPDATED = "jira:issue_updated";

  /** The event type of a new comment. */
  public static final String COMMENTED = "comment_created";

  private static final Map<String, String> IDS =
      Map.of(CREATED, "issue.id", UPDATED, "changelog.id", COMMENTED, "comment.id");

  private JiraKeys() {}

  static List<String> paths(String eventType) {
    return IDS.containsKey(eventType) ? List.of(IDS.get(eventType)) : List.of();
  }

  static List<EventKey> read(String eventType, Fields fields) {
    long id = IDS.containsKey(eventType) ? fields.number(IDS.get(eventType)).orElse(0) : 0;
    return id == 0 ? List.of() : List.of(new EventKey(eventType + "::" + id, 0));
  }
}
