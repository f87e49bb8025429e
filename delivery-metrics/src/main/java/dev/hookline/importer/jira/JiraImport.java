package dev.hookline.importer.jira;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.copy;
import static dev.hookline.reconciler.api.ApiFields.id;
import static dev.hookline.reconciler.api.ApiFields.text;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.importer.ImportPlan;
import dev.hookline.importer.MissingEventSender;
import dev.hookline.provider.jira.JiraKeys;
import dev.hookline.provider.jira.JiraProvider;
import dev.hookline.reconciler.EventKeyReader;
import dev.hookline.status.DeliveryGap;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Imports Jira's issues as webhook events for their creation, changes and comments. Each event
 * shows the issue's status and resolution at the time of the event, but all other fields as they
 * are now.
 */
public final class JiraImport {
  private static final String FIELDS =
      "summary,description,project,issuetype,priority,labels,status,resolution,resolutiondate,"
          + "components,parent,created,updated,duedate,creator,reporter,assignee,comment,security";

  private final JiraApi api;
  private final Map<String, JsonNode> statuses;
  private final MissingEventSender events;

  private JiraImport(JiraApi api, Map<String, JsonNode> statuses, MissingEventSender events) {
    this.api = api;
    this.statuses = statuses;
    this.events = events;
  }

  /**
   * Plans one step per project.
   *
   * @param projects the keys of the projects
   * @param since issues that have not changed since this day are left out
   */
  public static ImportPlan plan(JiraApi api, List<String> projects, LocalDate since) {
    Map<String, JsonNode> statuses = new HashMap<>();
    api.array("/status").forEach(status -> statuses.put(text(status, "/id"), status));
    JiraApi.PlanningFields planning = api.planningFields();
    StringJoiner fields = new StringJoiner(",").add(FIELDS);
    planning.points().forEach(fields::add);
    planning.others().forEach(fields::add);
    List<ImportPlan.Step> steps = new ArrayList<>();
    for (String project : projects) {
      steps.add(
          new ImportPlan.Step(
              "issues of " + project,
              "issues of " + project,
              events ->
                  new JiraImport(api, statuses, events)
                      .emitProject(project, since, fields.toString())));
    }
    return new ImportPlan(
        new EventKeyReader(JiraProvider.NAME),
        api.now(),
        DeliveryGap.JIRA_REDELIVERY_WINDOW,
        steps,
        () -> {
          var unused = api.array("/status");
        });
  }

  private void emitProject(String project, LocalDate since, String fields) {
    // Go back one day, because Jira interprets a date in the user's time zone.
    LocalDate changed =
        LocalDate.ofInstant(events.step().changedSince(), ZoneOffset.UTC).minusDays(1);
    String jql =
        "project = \"%s\" AND updated >= \"%s\" ORDER BY created ASC, key ASC"
            .formatted(project, changed.isAfter(since) ? changed : since);
    api.search(jql, fields)
        .forEach(
            searchResult ->
                events
                    .step()
                    .attempt(
                        "issue " + searchResult.path("key").asText(),
                        () -> emitIssue(searchResult)));
  }

  private void emitIssue(JsonNode searchResult) {
    String path = "/issue/" + id(searchResult, "/id");
    List<JsonNode> changes =
        readAll(searchResult.path("changelog"), "histories", path + "/changelog", "values");
    ObjectNode fields = copy(searchResult.path("fields")).without("comment");
    ObjectNode issue = copy(searchResult).retain("id", "key", "self").set("fields", fields);
    statuses.put(text(fields, "/status/id"), fields.get("status"));
    for (JsonNode comment :
        readAll(searchResult.at("/fields/comment"), "comments", path + "/comment", "comments")) {
      emit(
          JiraKeys.COMMENTED,
          time(comment, "/created"),
          object("issue", issue, "comment", comment));
    }
    ObjectNode currentFields = fields.deepCopy();
    replay(issue, fields, changes, currentFields);
    if (!state(fields).equals(state(currentFields))
        || hasCorrectedDate(currentFields, changes)
        || (fields.hasNonNull("security") && events.hasTitle(id(searchResult, "/id")))) {
      // The changelog has a gap, an earlier import sent a different resolution date, or the stored
      // events lack the security level. Emit the current state with a time that makes it the newest
      // version of the issue.
      Instant at =
          Collections.max(
              List.of(time(currentFields, "/updated"), time(fields, "/updated").plusMillis(1)));
      if (fields.hasNonNull("security")) {
        at = at.plusMillis(1); // An earlier import may have sent this state without the level.
      }
      issue.set("fields", currentFields.put("updated", at.toString()));
      emit(JiraKeys.UPDATED, at, object("issue_event_type_name", "issue_updated", "issue", issue));
    }
  }

  private static boolean hasCorrectedDate(JsonNode currentFields, List<JsonNode> changes) {
    return currentFields.hasNonNull("resolutiondate")
        && changes.stream()
            .filter(change -> changesField(change, "resolution"))
            .reduce((earlier, later) -> later)
            .filter(
                last ->
                    Duration.between(time(last, "/created"), time(currentFields, "/resolutiondate"))
                            .toMinutes()
                        != 0)
            .isPresent();
  }

  /**
   * Emits an issue's creation and then each change. To get the status and resolution at the
   * creation, it first undoes all changes in {@code fields}.
   */
  private void replay(
      ObjectNode issue, ObjectNode fields, List<JsonNode> changes, JsonNode currentFields) {
    if (changes.stream().anyMatch(change -> changesField(change, "status"))) {
      fields.putNull("resolution").putNull("resolutiondate");
    }
    for (int i = changes.size() - 1; i >= 0; i--) {
      apply(changes.get(i), "from", fields, fields.get("created"));
    }
    fields.set("updated", fields.get("created"));
    emit(
        JiraKeys.CREATED,
        time(fields, "/created"),
        object(
            "issue_event_type_name",
            "issue_created",
            "user",
            fields.path("creator"),
            "issue",
            issue));
    List<JsonNode> resolutions =
        changes.stream().filter(change -> changesField(change, "resolution")).toList();
    for (JsonNode change : changes) {
      // The date of the last resolution may have been corrected.
      boolean isCurrent =
          currentFields.hasNonNull("resolutiondate")
              && !resolutions.isEmpty()
              && change.equals(resolutions.get(resolutions.size() - 1));
      apply(
          change,
          "to",
          fields,
          isCurrent ? currentFields.get("resolutiondate") : change.get("created"));
      fields.set("updated", change.get("created"));
      emit(
          JiraKeys.UPDATED,
          time(change, "/created"),
          object(
              "issue_event_type_name",
              "issue_updated",
              "user",
              change.path("author"),
              "issue",
              issue,
              "changelog",
              copy(change).retain("id", "items")));
    }
  }

  private static List<String> state(JsonNode fields) {
    return Stream.of("/status/id", "/resolution/id", "/resolutiondate")
        .map(pointer -> fields.at(pointer).asText(""))
        .toList();
  }

  private static boolean changesField(JsonNode change, String field) {
    return change.path("items").valueStream().anyMatch(item -> field(item).equals(field));
  }

  /**
   * Returns the id of the field that a changelog item changes. It is empty for a custom field, so
   * that one named "Status" is not mistaken for the built-in field.
   */
  private static String field(JsonNode item) {
    return item.path("fieldtype").asText().equals("custom")
        ? ""
        : item.path("fieldId").asText(item.path("field").asText().toLowerCase(Locale.ROOT));
  }

  /**
   * Returns all of an issue's comments or changes, oldest first. If the search result contains only
   * some of them, they are fetched from {@code path}.
   */
  private List<JsonNode> readAll(
      JsonNode embedded, String field, String path, String fieldOfPages) {
    boolean truncated = embedded.path("total").asInt() > embedded.path(field).size();
    return (truncated ? api.list(path, fieldOfPages) : embedded.path(field).valueStream())
        .distinct()
        .sorted(
            Comparator.comparing((JsonNode item) -> time(item, "/created"))
                .thenComparing(item -> id(item, "/id")))
        .toList();
  }

  /**
   * Undoes or applies a changelog entry's changes to the status and the resolution in {@code
   * fields}.
   *
   * @param side {@code "from"} to undo the changes, or {@code "to"} to apply them
   * @param at the resolution date to use if a resolution is set
   */
  private void apply(JsonNode change, String side, ObjectNode fields, JsonNode at) {
    for (JsonNode item : change.path("items")) {
      String field = field(item);
      JsonNode value = object("id", item.path(side), "name", item.path(side + "String"));
      if (field.equals("status")) {
        fields.set("status", statuses.getOrDefault(item.path(side).asText(), value));
      } else if (field.equals("resolution")) {
        fields.set("resolution", item.hasNonNull(side) ? value : null);
        fields.set("resolutiondate", item.hasNonNull(side) ? at : null);
      }
    }
    // Jira lists only the statuses of active workflows. An unlisted status counts as done while
    // there is a resolution.
    if (!statuses.containsKey(fields.at("/status/id").asText())) {
      ObjectNode status = copy(fields.path("status")).retain("id", "name");
      if (fields.hasNonNull("resolution")) {
        status.set("statusCategory", object("key", "done"));
      }
      fields.set("status", status);
    }
  }

  private void emit(String eventType, Instant at, ObjectNode payload) {
    events.emit(
        eventType,
        at,
        object("webhookEvent", eventType, "timestamp", at.toEpochMilli()).setAll(payload));
  }
}
