package dev.hookline.tables.typed;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.tables.typed.InventedEvents.HOURS;
import static dev.hookline.tables.typed.InventedEvents.at;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A Jira site that is played hour by hour. It keeps its answers as it goes, without reading its
 * webhooks. All sites use the same ids, and each private text contains "Secret".
 */
final class InventedJira {
  private static final List<String> STATUSES = List.of("To Do", "In Progress", "Review", "Done");
  private static final int EPICS = 3;
  private static final int SPRINT_HOURS = 200;

  private static final class Issue {
    int id;
    int created;
    int enteredAt;
    int parent;
    int points;
    boolean isSubtask;
    boolean isFlagged;
    boolean isDeleted;
    boolean hasChangedPoints;
    String status = "To Do";
    List<Integer> sprints = List.of();
    final Map<String, Integer> hours = new HashMap<>();
    final Map<String, Integer> flaggedHours = new HashMap<>();
    final Map<Integer, Integer> committed = new HashMap<>();
    final Map<Integer, Integer> completed = new HashMap<>();
  }

  private record Work(int issue, int hours) {}

  private final String org;
  private final boolean isCloud;
  private final InventedEvents events;
  private final Random random;
  private final List<Issue> issues = new ArrayList<>();
  private final Map<Integer, Work> worklogs = new HashMap<>();
  private int hour;
  private int sprint;
  private int lastId;
  private int lastWorklog;

  InventedJira(String org, boolean isCloud, InventedEvents events, Random random) {
    this.org = org;
    this.isCloud = isCloud;
    this.events = events;
    this.random = random;
    sendSprint("sprint_created", 1, "future");
    for (hour = 1; hour < HOURS; hour++) {
      if (hour % SPRINT_HOURS == 100) {
        startNextSprint();
      } else if (hour < 20 || random.nextInt(20) == 0) {
        create();
      } else {
        change(issues.get(random.nextInt(issues.size())));
      }
      for (Issue issue : issues) {
        issue.hours.merge(issue.status, 1, Integer::sum);
        issue.flaggedHours.merge(issue.status, issue.isFlagged ? 1 : 0, Integer::sum);
      }
    }
    recordCompletion();
  }

  List<String> timeInStatus() {
    List<String> rows = new ArrayList<>();
    for (Issue issue : living()) {
      issue.hours.forEach(
          (status, hours) ->
              rows.add(
                  "%s SHOP-%d %s %d %d %d"
                      .formatted(
                          org,
                          issue.id,
                          status,
                          hours,
                          issue.flaggedHours.get(status),
                          status.equals(issue.status) ? HOURS - issue.enteredAt : 0)));
    }
    return rows;
  }

  List<String> sprints(boolean hasPointsColumn) {
    List<String> rows = new ArrayList<>();
    for (int i = 1; i <= sprint; i++) {
      int id = i;
      List<Issue> committed = living().stream().filter(it -> it.committed.containsKey(id)).toList();
      List<Issue> completed = living().stream().filter(it -> it.completed.containsKey(id)).toList();
      rows.add(
          "%s Sprint %d %d %d %d %s %s"
              .formatted(
                  org,
                  id,
                  committed.size(),
                  completed.size(),
                  committed.stream().filter(completed::contains).count(),
                  hasPointsColumn || committed.stream().allMatch(it -> it.hasChangedPoints)
                      ? committed.stream().mapToInt(it -> it.committed.get(id)).sum()
                      : "NULL",
                  hasPointsColumn || completed.stream().allMatch(it -> it.hasChangedPoints)
                      ? completed.stream().mapToInt(it -> it.completed.get(id)).sum()
                      : "NULL"));
    }
    return rows;
  }

  List<String> hoursByEpic() {
    Map<String, Integer> hours = new HashMap<>();
    for (Work work : worklogs.values()) {
      Issue issue = issues.get(work.issue() - 1);
      int epic = issue.isSubtask ? issues.get(issue.parent - 1).parent : issue.parent;
      epic = issue.id <= EPICS ? issue.id : epic;
      if (!issue.isDeleted) {
        hours.merge(epic == 0 ? "no epic" : "SHOP-" + epic, work.hours(), Integer::sum);
      }
    }
    return hours.entrySet().stream()
        .map(it -> org + " " + it.getKey() + " " + it.getValue())
        .toList();
  }

  private List<Issue> living() {
    return issues.stream().filter(issue -> !issue.isDeleted).toList();
  }

  private void create() {
    Issue issue = new Issue();
    issue.id = issues.size() + 1;
    issue.created = hour;
    issue.enteredAt = hour;
    issue.isSubtask = issue.id % 6 == 0;
    if (issue.id > EPICS) {
      issue.parent = issue.isSubtask ? issue.id - 1 : isCloud ? random.nextInt(EPICS + 1) : 0;
      issue.points = random.nextInt(6);
      issue.isFlagged = random.nextInt(4) == 0;
      issue.sprints = random.nextBoolean() ? List.of(openSprint()) : List.of();
    }
    issues.add(issue);
    send("jira:issue_created", object("issue", json(issue)));
  }

  private int openSprint() {
    return Math.max(1, sprint + random.nextInt(2));
  }

  private void change(Issue issue) {
    if (issue.isDeleted) {
      return;
    }
    switch (issue.id <= EPICS ? 9 : random.nextInt(12)) {
      case 0, 1, 2, 3 -> {
        String old = issue.status;
        List<String> others = STATUSES.stream().filter(other -> !other.equals(old)).toList();
        issue.status = others.get(random.nextInt(others.size()));
        issue.enteredAt = hour;
        update(issue, item("status", "jira", old, issue.status));
      }
      case 4 -> {
        issue.isFlagged = !issue.isFlagged;
        update(
            issue,
            item(
                "Flagged",
                "custom",
                issue.isFlagged ? null : "Impediment",
                issue.isFlagged ? "Impediment" : ""));
      }
      case 5 -> {
        String old = issue.points == 0 ? null : "" + issue.points;
        issue.points += 1 + random.nextInt(3);
        issue.hasChangedPoints = true;
        ObjectNode item =
            item(
                isCloud ? "Story point estimate" : "Story Points",
                "custom",
                old,
                "" + issue.points);
        update(issue, isCloud ? item.put("fieldId", "customfield_10016") : item);
      }
      case 6 -> {
        List<Integer> next = new ArrayList<>(issue.sprints);
        next.removeIf(id -> id >= sprint);
        if (random.nextInt(3) > 0) {
          next.add(openSprint());
        }
        move(issue, next);
      }
      case 7 -> {
        if (!issue.isSubtask) {
          issue.parent = random.nextInt(EPICS + 1);
          String key = issue.parent == 0 ? null : "SHOP-" + issue.parent;
          update(
              issue,
              isCloud
                  ? item("IssueParentAssociation", "jira", null, key)
                  : item("Epic Link", "custom", null, key));
        }
      }
      case 8 -> {
        if (issue.id % 6 == 1 && random.nextInt(3) == 0) {
          issue.isDeleted = true;
          send("jira:issue_deleted", object("issue", json(issue)));
        } else {
          ObjectNode few = json(issue);
          few.withObject("/fields").retain("summary", "status", "issuetype", "project");
          send("jira:issue_updated", object("issue", few));
        }
      }
      default -> logWork(issue);
    }
  }

  private void logWork(Issue issue) {
    int id = 1 + random.nextInt(3 * lastWorklog + 1);
    Work old = worklogs.get(id);
    boolean isDeletion = old != null && random.nextBoolean();
    id = old == null ? ++lastWorklog : id;
    Work work = new Work(old == null ? issue.id : old.issue(), 1 + random.nextInt(8));
    worklogs.compute(id, (_, _) -> isDeletion ? null : work);
    send(
        old == null ? "worklog_created" : isDeletion ? "worklog_deleted" : "worklog_updated",
        object(
            "worklog",
            object(
                "id",
                "" + id,
                "issueId",
                "" + work.issue(),
                "comment",
                "Secret",
                "timeSpentSeconds",
                work.hours() * 3600,
                "created",
                time(hour),
                "updated",
                time(hour))));
  }

  private void startNextSprint() {
    if (sprint > 0) {
      recordCompletion();
      sendSprint("sprint_closed", sprint, "closed");
    }
    sprint++;
    for (Issue issue : living()) {
      if (issue.sprints.contains(sprint - 1)
          && !issue.status.equals("Done")
          && !issue.sprints.contains(sprint)) {
        List<Integer> next = new ArrayList<>(issue.sprints);
        next.add(sprint);
        move(issue, next);
      }
      if (issue.sprints.contains(sprint) && !issue.isSubtask) {
        issue.committed.put(sprint, issue.points);
      }
    }
    sendSprint("sprint_started", sprint, "active");
    sendSprint("sprint_created", sprint + 1, "future");
  }

  private void recordCompletion() {
    issues.stream()
        .filter(
            issue ->
                issue.sprints.contains(sprint) && !issue.isSubtask && issue.status.equals("Done"))
        .forEach(issue -> issue.completed.put(sprint, issue.points));
  }

  private void move(Issue issue, List<Integer> sprints) {
    ObjectNode item =
        item("Sprint", "custom", join(issue.sprints, "Sprint "), join(sprints, "Sprint "))
            .put("from", join(issue.sprints, ""))
            .put("to", join(sprints, ""));
    issue.sprints = sprints;
    update(issue, item);
  }

  private static String join(List<Integer> ids, String prefix) {
    return ids.stream().map(id -> prefix + id).collect(Collectors.joining(", "));
  }

  private void sendSprint(String type, int id, String state) {
    int start = (id - 1) * SPRINT_HOURS + 100;
    ObjectNode json =
        object(
            "id",
            id,
            "name",
            "Sprint " + id,
            "state",
            state,
            "goal",
            "Secret",
            "createdDate",
            time(Math.max(0, start - SPRINT_HOURS)),
            "startDate",
            time(start));
    send(
        type,
        object("sprint", state.equals("closed") ? json.put("completeDate", time(hour)) : json));
  }

  private static ObjectNode item(
      String field, String type, @Nullable String from, @Nullable String to) {
    return object("field", field, "fieldtype", type).put("fromString", from).put("toString", to);
  }

  private void update(Issue issue, ObjectNode item) {
    List<ObjectNode> items =
        List.of(
            item("summary", "jira", "Secret", "Secret"),
            item,
            item("Status", "custom", "Secret", "Secret"),
            item("assignee", "jira", "Secret", "Secret").put("to", "Secret"));
    send(
        "jira:issue_updated",
        object("issue", json(issue), "changelog", object("id", "" + ++lastId, "items", items)));
  }

  private ObjectNode json(Issue issue) {
    String type = issue.id <= EPICS ? "Epic" : issue.isSubtask ? "Sub-task" : "Story";
    ObjectNode fields =
        object(
            "summary",
            "Secret",
            "created",
            time(issue.created),
            "updated",
            time(hour),
            "project",
            object("id", "1", "key", "SHOP"),
            "issuetype",
            object("name", type, "subtask", issue.isSubtask),
            "status",
            object(
                "name",
                issue.status,
                "statusCategory",
                object("key", issue.status.equals("Done") ? "done" : "new")),
            "customfield_10001",
            List.of(object("id", "1", "value", "Secret"), "Secret"),
            "customfield_10016",
            77);
    fields.put(
        isCloud ? "customfield_10016" : "customfield_10106",
        issue.points == 0 ? null : Integer.valueOf(issue.points));
    if (issue.parent != 0 && (isCloud || issue.isSubtask)) {
      fields.set(
          "parent",
          object(
              "id",
              "" + issue.parent,
              "key",
              "SHOP-" + issue.parent,
              "fields",
              object("summary", "Secret")));
    }
    if (issue.isFlagged) {
      fields.putArray("customfield_10021").add(object("id", "2", "value", "Impediment"));
    }
    if (issue.id % 5 == 0) {
      fields.set("security", object("id", "7"));
    }
    ArrayNode sprints = fields.putArray(isCloud ? "customfield_10020" : "customfield_10104");
    for (int id : issue.sprints) {
      if (isCloud) {
        sprints.add(object("id", id, "state", id < sprint ? "closed" : "active", "goal", "Secret"));
      } else {
        sprints.add(
            "com.atlassian.greenhopper.service.sprint.Sprint@a8[id=%d,rapidViewId=9,state=ACTIVE,goal=Secret]"
                .formatted(id));
      }
    }
    return object("id", "" + issue.id, "key", "SHOP-" + issue.id, "fields", fields);
  }

  private static String time(int hour) {
    return at(hour).toString().replace("Z", ".000+0000");
  }

  private void send(String type, ObjectNode body) {
    events.add(
        "jira",
        org,
        type,
        at(hour),
        body.put("webhookEvent", type).put("timestamp", at(hour).toEpochMilli()));
  }
}
