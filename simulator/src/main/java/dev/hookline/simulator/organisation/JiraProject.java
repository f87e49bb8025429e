package dev.hookline.simulator.organisation;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A simulated project in Jira Cloud, in which issues can be created. */
public final class JiraProject {

  /** An issue's parent: the epic that it belongs to or, for a sub-task, its story. */
  public record Parent(String key, String summary) {}

  private final SimulatedOrganisation organisation;
  private final String key;
  private final long id;
  private long lastNumber;

  JiraProject(SimulatedOrganisation organisation, String key) {
    this.organisation = organisation;
    this.key = key;
    this.id = organisation.nextId();
  }

  /**
   * Creates an issue with a generated summary and no parent.
   *
   * @param type such as {@code Bug} or {@code Story}
   * @param priority such as {@code High}
   */
  public JiraIssue issue(
      User reporter, Instant at, String type, String priority, String... labels) {
    String summary = type + " " + key + "-" + (lastNumber + 1);
    return titledIssue(reporter, at, summary, type, priority, null, labels);
  }

  public JiraIssue titledIssue(
      User reporter,
      Instant at,
      String summary,
      String type,
      String priority,
      @Nullable Parent parent,
      String... labels) {
    String issueKey = key + "-" + ++lastNumber;
    Json issueType = Json.of("name", type, "subtask", type.equals("Sub-task"));
    if (type.equals("Epic")) {
      issueType.put("hierarchyLevel", 1);
    }
    Json fields =
        Json.of("summary", summary, "labels", List.of(labels))
            .put("project", Json.of("id", Long.toString(id), "key", key, "name", key))
            .put("issuetype", issueType)
            .put("priority", Json.of("name", priority))
            .put("created", JiraIssue.time(at))
            .put("creator", reporter.jiraJson(), "reporter", reporter.jiraJson());
    if (parent != null) {
      fields.put(
          "parent", Json.of("key", parent.key, "fields", Json.of("summary", parent.summary)));
    }
    return new JiraIssue(organisation, reporter, at, issueKey, type.equals("Epic"), fields);
  }
}
