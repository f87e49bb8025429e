package dev.hookline.chaos.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.simulator.organisation.JiraIssue;
import dev.hookline.simulator.organisation.JiraProject;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Generates Jira events with the simulator, each with the result that
 * docs/reference/events.md#hourly-activity-per-person prescribes. Only one field of a body has the
 * event time. All other times lie in other hours, so reading the wrong field is detected.
 */
final class JiraEvents {

  private static final String JIRA = "jira";
  private static final String CREATED = "jira:issue_created";
  private static final String UPDATED = "jira:issue_updated";

  private final RandomGenerator random;
  private final EventTimeGenerator times;
  private final SimulatedBodies bodies;
  private final JiraProject project;
  private final User app;

  JiraEvents(RandomGenerator random, EventTimeGenerator times, SimulatedBodies bodies) {
    this.random = random;
    this.times = times;
    this.bodies = bodies;
    this.project = bodies.organisation().jiraProject("CHAOS");
    this.app = bodies.organisation().bot("Automation");
  }

  ExpectedEvent next(String id) {
    long time = times.next();
    Instant hourAfter = Instant.ofEpochMilli(time).plus(Duration.ofHours(1));
    User actor = random.nextInt(10) == 0 ? app : bodies.anyPerson();
    User bystander = bodies.anyPersonBut(actor);
    JiraIssue issue = project.issue(bystander, hourAfter.minus(Duration.ofDays(1)), "Bug", "High");
    return switch (random.nextInt(10)) {
      case 0, 1, 2 -> {
        project.issue(actor, hourAfter, "Bug", "High");
        ExpectedEvent event = event(CREATED, id, "/issue/fields", "created", time);
        if (random.nextInt(6) == 0) {
          event.body().withObject("/issue/fields").remove("creator"); // then the user is credited
        } else {
          event
              .body()
              .putObject("user")
              .put("accountId", bystander.accountId())
              .put("displayName", bystander.login());
        }
        yield credit(actor, "issues_created", event);
      }
      case 3, 4, 5 -> {
        issue.resolve(actor, hourAfter);
        yield credit(
            actor, "issues_resolved", event(UPDATED, id, "/issue/fields", "resolutiondate", time));
      }
      case 6 -> {
        // Changing one resolution to another does not count as resolving the issue.
        issue.resolve(actor, hourAfter);
        ObjectNode body = bodies.latest(UPDATED, id);
        body.withObject("/changelog/items/0").put("from", "10001");
        yield timestamped(UPDATED, body, time);
      }
      case 7 -> {
        issue.assign(actor, hourAfter, bystander);
        yield timestamped(UPDATED, bodies.latest(UPDATED, id), time);
      }
      case 8 -> {
        issue.comment(actor, hourAfter);
        yield event("comment_created", id, "/comment", "created", time);
      }
      default -> {
        ObjectNode body = bodies.latest(CREATED, id).remove(List.of("issue", "changelog"));
        body.putObject("sprint").put("id", random.nextInt(1, 1_000));
        yield timestamped("sprint_started", body, time);
      }
    };
  }

  /**
   * Generates an event that the job must reject, because its {@code issue} field is a string
   * instead of an object.
   */
  ExpectedEvent unreadable(String id) {
    ObjectNode body = next(id).body().put("issue", "a text where an object should be");
    String eventType = random.nextBoolean() ? CREATED : UPDATED;
    return ExpectedEvent.reject(JIRA, eventType, body.put("webhookEvent", eventType));
  }

  /**
   * Creates an event from the simulator's latest body of this type, and writes the event time into
   * {@code timeField} of the JSON object at {@code objectPointer}.
   */
  private ExpectedEvent event(
      String eventType, String id, String objectPointer, String timeField, long time) {
    ObjectNode body = bodies.latest(eventType, id);
    body.withObject(objectPointer).put(timeField, times.jira(time));
    return ExpectedEvent.row(JIRA, eventType, body, time);
  }

  private static ExpectedEvent timestamped(String eventType, ObjectNode body, long time) {
    body.put("webhookEvent", eventType).put("timestamp", time);
    return ExpectedEvent.row(JIRA, eventType, body, time);
  }

  private ExpectedEvent credit(User user, String metric, ExpectedEvent event) {
    boolean counts = bodies.isPerson(user) && !times.isFuture(event.timeMillis());
    return counts ? event.creditedTo(user.accountId(), Map.of(metric, 1L)) : event;
  }
}
