package dev.hookline.simulator.organisation;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A simulated issue in Jira Cloud, which sends a webhook for each change. */
public final class JiraIssue {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSxx").withZone(ZoneOffset.ofHours(2));

  private static final String RESOLUTION_ID = "10000";

  private static final List<Double> STORY_POINTS = List.of(1.0, 2.0, 3.0, 5.0, 8.0);
  private static final Instant FIRST_SPRINT = Instant.parse("2024-01-01T00:00:00Z");
  private static final Duration SPRINT = Duration.ofDays(14);

  private final SimulatedOrganisation organisation;
  private final long id;
  private final String key;
  private final boolean isEpic;
  private final Json fields;
  private JiraStatus status = JiraStatus.TO_DO;
  private @Nullable User assignee;
  private @Nullable Instant startedAt;
  private @Nullable Instant resolvedAt;

  /**
   * Creates an issue and sends its first webhook.
   *
   * @param fields the fields that never change
   */
  JiraIssue(
      SimulatedOrganisation organisation,
      User reporter,
      Instant at,
      String key,
      boolean isEpic,
      Json fields) {
    this.organisation = organisation;
    this.id = organisation.nextId();
    this.key = key;
    this.isEpic = isEpic;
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
    if (startedAt == null && status != JiraStatus.TO_DO && !isEpic) {
      startedAt = at;
    }
    send(who, at, "jira:issue_updated", name, items);
  }

  /**
   * Returns the sprints from the start of the work to its resolution, so an issue that is carried
   * over has several. Returns null for an epic, and while the issue is in the backlog.
   */
  private @Nullable List<Json> sprints(Instant now) {
    if (startedAt == null) {
      return null;
    }
    List<Json> sprints = new ArrayList<>();
    long last = sprintAt(resolvedAt == null ? now : resolvedAt);
    for (long number = sprintAt(startedAt); number <= last; number++) {
      Instant start = FIRST_SPRINT.plus(SPRINT.multipliedBy(number - 1));
      sprints.add(
          Json.of("id", number, "name", "Sprint " + number)
              .put("state", number < sprintAt(now) ? "closed" : "active", "boardId", 1)
              .put("startDate", sprintTime(start), "endDate", sprintTime(start.plus(SPRINT))));
    }
    return sprints;
  }

  private static long sprintAt(Instant at) {
    return Duration.between(FIRST_SPRINT, at).dividedBy(SPRINT) + 1;
  }

  /** Unlike Jira's other times, those of a sprint are in UTC. */
  private static String sprintTime(Instant wholeSecond) {
    return wholeSecond.toString().replace("Z", ".000Z");
  }

  /** Returns the estimate, which an issue gets when it enters its first sprint. */
  private @Nullable Double storyPoints() {
    return startedAt == null
        ? null
        : STORY_POINTS.get(Math.floorMod(key.hashCode(), STORY_POINTS.size()));
  }

  private void send(User who, Instant at, String eventType, String name, List<Json> items) {
    boolean resolved = resolvedAt != null;
    Json current =
        fields
            .with("updated", time(at), "status", status.json())
            .put("resolution", resolved ? Json.of("id", RESOLUTION_ID, "name", "Done") : null)
            .put("resolutiondate", resolved ? time(resolvedAt) : null)
            .put("assignee", assignee == null ? null : assignee.jiraJson())
            .put("customfield_10016", storyPoints(), "customfield_10020", sprints(at));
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
