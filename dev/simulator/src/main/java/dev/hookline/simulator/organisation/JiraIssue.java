package dev.hookline.simulator.organisation;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A simulated issue in Jira Cloud, which sends a webhook for each change. */
public final class JiraIssue {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSxx").withZone(ZoneOffset.ofHours(2));

  private static final String RESOLUTION_ID = "10000";

  private final SimulatedOrganisation organisation;
  private final long id;
  private final String key;
  private final Json fields;
  private JiraStatus status = JiraStatus.TO_DO;
  private @Nullable User assignee;
  private @Nullable Instant resolvedAt;

  /**
   * Creates an issue and sends its first webhook.
   *
   * @param fields the fields that never change
   */
  JiraIssue(
      SimulatedOrganisation organisation, User reporter, Instant at, String key, Json fields) {
    this.organisation = organisation;
    this.id = organisation.nextId();
    this.key = key;
    this.fields = fields;
    send(reporter, at, "jira:issue_created", "issue_created", List.of());
  }

  /** Formats a time as Jira does. */
  static String time(Instant at) {
    return TIME.format(at);
  }

  /** Returns the key, such as {@code SHOP-12}. */
  public String key() {
    return key;
  }

  /** Changes the status and nothing else. */
  public void transition(User who, Instant at, JiraStatus to) {
    update(who, at, "issue_generic", List.of(moveTo(to)));
  }

  /** Gives the issue a resolution and the status {@code Done}. */
  public void resolve(User who, Instant at) {
    resolvedAt = at;
    Json resolution = item("resolution", null, null, RESOLUTION_ID, "Done");
    update(who, at, "issue_generic", List.of(resolution, moveTo(JiraStatus.DONE)));
  }

  /** Clears the resolution, and sets the status {@code To Do}. */
  public void reopen(User who, Instant at) {
    resolvedAt = null;
    Json resolution = item("resolution", RESOLUTION_ID, "Done", null, null);
    update(who, at, "issue_reopened", List.of(resolution, moveTo(JiraStatus.TO_DO)));
  }

  public void assign(User who, Instant at, User to) {
    String from = assignee == null ? null : assignee.accountId();
    String fromName = assignee == null ? null : assignee.login();
    assignee = to;
    Json change = item("assignee", from, fromName, to.accountId(), to.login());
    update(who, at, "issue_assigned", List.of(change));
  }

  public void comment(User who, Instant at) {
    Json comment =
        Json.of("id", Long.toString(organisation.nextId()), "author", who.jiraJson())
            .put("created", time(at), "body", "Seen it too.");
    Json body =
        Json.of("timestamp", at.toEpochMilli(), "webhookEvent", "comment_created")
            .put("comment", comment)
            .put("issue", Json.of("id", Long.toString(id), "key", key, "fields", fields));
    organisation.send("jira", "comment_created", at, body);
  }

  private Json moveTo(JiraStatus to) {
    JiraStatus from = status;
    status = to;
    return item("status", from.id(), from.label(), to.id(), to.label());
  }

  /**
   * Returns the changelog entry for one field. Jira puts the display values into {@code fromString}
   * and {@code toString}.
   */
  private static Json item(
      String field,
      @Nullable String from,
      @Nullable String fromName,
      @Nullable String to,
      @Nullable String toName) {
    return Json.of("field", field, "fieldtype", "jira", "fieldId", field)
        .put("from", from, "fromString", fromName, "to", to, "toString", toName);
  }

  private void update(User who, Instant at, String name, List<Json> items) {
    send(who, at, "jira:issue_updated", name, items);
  }

  private void send(User who, Instant at, String eventType, String name, List<Json> items) {
    boolean resolved = resolvedAt != null;
    Json current =
        fields
            .with("updated", time(at), "status", status.json())
            .put("resolution", resolved ? Json.of("id", RESOLUTION_ID, "name", "Done") : null)
            .put("resolutiondate", resolved ? time(resolvedAt) : null)
            .put("assignee", assignee == null ? null : assignee.jiraJson());
    String self = "https://jira.example.com/rest/api/2/issue/" + id;
    Json body =
        Json.of("timestamp", at.toEpochMilli(), "webhookEvent", eventType)
            .put("issue_event_type_name", name, "user", who.jiraJson())
            .put(
                "issue",
                Json.of("id", Long.toString(id), "key", key, "fields", current).put("self", self))
            .put("changelog", Json.of("id", Long.toString(organisation.nextId()), "items", items));
    organisation.send("jira", eventType, at, body);
  }
}
