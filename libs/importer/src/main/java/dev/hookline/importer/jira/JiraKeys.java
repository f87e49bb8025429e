package dev.hookline.importer.jira;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.importer.EventKey;
import dev.hookline.importer.EventKeys;
import dev.hookline.importer.api.ApiFields;
import dev.hookline.provider.jira.JiraProvider;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The keys of Jira's events: the id of the issue, of the changelog's entry or of the comment. */
final class JiraKeys implements EventKeys {
  static final String CREATED = "jira:issue_created";
  static final String UPDATED = "jira:issue_updated";
  static final String COMMENTED = "comment_created";

  private static final Map<String, String> IDS =
      Map.of(CREATED, "/issue/id", UPDATED, "/changelog/id", COMMENTED, "/comment/id");

  @Override
  public String source() {
    return JiraProvider.NAME;
  }

  @Override
  public Set<String> eventTypes() {
    return IDS.keySet();
  }

  @Override
  public String fields() {
    return "Tuple(issue Tuple(id String), changelog Tuple(id String), comment Tuple(id String))";
  }

  @Override
  public List<EventKey> of(String eventType, JsonNode payload) {
    return List.of(new EventKey(eventType + "::" + ApiFields.id(payload, IDS.get(eventType)), 0));
  }
}
