package dev.hookline.chaos.workload;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Generates Jira Cloud bodies with the results that docs/reference/hourly-metrics.md prescribes.
 */
final class JiraBodies {

  private static final String JIRA = "jira";
  private static final String CREATED = "jira:issue_created";
  private static final String UPDATED = "jira:issue_updated";

  private final RandomGenerator random;
  private final EventTimes times;

  JiraBodies(RandomGenerator random, EventTimes times) {
    this.random = random;
    this.times = times;
  }

  ExpectedEvent next(String id) {
    long time = times.next();
    return switch (random.nextInt(10)) {
      case 0, 1, 2 -> created(id, time);
      case 3, 4, 5 -> resolved(id, time, null);
      // A change of resolution resolves nothing. Its time is "timestamp".
      case 6 -> resolved(id, time, "10001");
      case 7 -> {
        ObjectNode body = body(id, UPDATED, time, Actors.jira(Actors.any(random)));
        body.set("issue", issue(id, time - 3_600_000));
        yield ExpectedEvent.row(JIRA, UPDATED, body, time);
      }
      case 8 -> {
        ObjectNode body = body(id, "comment_created", time + 3_600_000, null);
        ObjectNode comment = object().put("id", "30001").put("body", RandomText.any(random));
        comment.set("author", Actors.jira(Actors.any(random)));
        comment.put("created", times.jira(time));
        body.set("comment", comment);
        yield ExpectedEvent.row(JIRA, "comment_created", body, time);
      }
      default -> {
        ObjectNode body = body(id, "sprint_started", time, Actors.jira(Actors.any(random)));
        body.set("sprint", object().put("id", random.nextInt(1, 1_000)));
        yield ExpectedEvent.row(JIRA, "sprint_started", body, time);
      }
    };
  }

  private ExpectedEvent created(String id, long time) {
    int creator = Actors.any(random);
    int kind = random.nextInt(6);
    ObjectNode issue = issue(id, time);
    ObjectNode fields = (ObjectNode) issue.get("fields");
    ObjectNode user = Actors.jira(Actors.other(creator, random));
    if (kind == 0) {
      fields.set("creator", Actors.jiraApp());
    } else if (kind == 1) {
      // Without a creator, the user is credited.
      user = Actors.jira(creator);
    } else {
      fields.set("creator", Actors.jira(creator));
    }
    ObjectNode body = body(id, CREATED, time + 3_600_000, user);
    body.set("issue", issue);
    return credited(
        CREATED, body, time, kind == 0 ? "" : Actors.jiraId(creator), Map.of("issues_created", 1L));
  }

  private ExpectedEvent resolved(String id, long time, String before) {
    int person = Actors.any(random);
    ObjectNode issue = issue(id, time - 86_400_000);
    boolean counts = before == null;
    ((ObjectNode) issue.get("fields")).put("resolutiondate", times.jira(time));
    long timestamp = counts ? time + 3_600_000 : time;
    ObjectNode body = body(id, UPDATED, timestamp, Actors.jira(person));
    body.set("issue", issue);
    ObjectNode item = object().put("field", "resolution").put("fieldId", "resolution");
    item.put("from", before).put("to", "10000").put("toString", "Done");
    ObjectNode status = object().put("field", "status").put("fieldId", "status");
    status.put("from", "10001").put("to", "10002").put("toString", "Done");
    body.putObject("changelog").putArray("items").add(status).add(item);
    return counts
        ? credited(UPDATED, body, time, Actors.jiraId(person), Map.of("issues_resolved", 1L))
        : ExpectedEvent.row(JIRA, UPDATED, body, timestamp);
  }

  /** Generates an event that has no time and credits nobody. */
  ExpectedEvent uncounted(String id) {
    return ExpectedEvent.row(
        JIRA, "jira:issue_deleted", body(id, "jira:issue_deleted", 0, null), 0);
  }

  /** Generates well-formed JSON with a string in place of the issue. */
  ExpectedEvent unreadable(String id) {
    String eventType = random.nextBoolean() ? CREATED : UPDATED;
    ObjectNode body = body(id, eventType, times.next(), Actors.jira(Actors.any(random)));
    return ExpectedEvent.reject(
        JIRA, eventType, body.put("issue", "a text where an object should be"));
  }

  private ExpectedEvent credited(
      String eventType, ObjectNode body, long time, String person, Map<String, Long> amounts) {
    ExpectedEvent row = ExpectedEvent.row(JIRA, eventType, body, time);
    return person.isEmpty() || times.isFuture(time) ? row : row.creditedTo(person, amounts);
  }

  /** The body contains the id, because equal bodies are one event. */
  private ObjectNode body(String id, String eventType, long timestamp, ObjectNode user) {
    ObjectNode body = object();
    body.put("timestamp", timestamp);
    body.put("webhookEvent", eventType);
    body.put("chaos", id);
    if (user != null) {
      body.set("user", user);
    }
    return body;
  }

  private ObjectNode issue(String id, long created) {
    ObjectNode issue = object();
    issue.put("id", Integer.toString(random.nextInt(1, 1_000_000)));
    issue.put("key", "CHAOS-1");
    ObjectNode fields = issue.putObject("fields");
    fields.put("summary", id + " " + RandomText.any(random));
    fields.put("created", times.jira(created));
    fields.put("updated", times.jira(created));
    fields.putObject("project").put("id", "10000").put("key", "CHAOS");
    return issue;
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
