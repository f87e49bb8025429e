package dev.hookline.provider.json;

import dev.hookline.provider.json.PathPattern.Label;
import dev.hookline.provider.json.PathPattern.Move;
import dev.hookline.provider.json.PathPattern.Wildcard;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Knows where senders repeat a field or its previous value. The rules depend on the payload's shape
 * and not on the source's name, so they also apply to a user's own description of such a sender.
 */
public final class SenderCopies {

  /** An object, and the objects that repeat its fields under the same names. */
  private static final Map<String, List<String>> SAME_SHAPE =
      Map.of(
          "data.object", List.of("data.previous_attributes"), // Stripe
          "data", List.of("updatedFrom"), // Linear
          "issue", List.of("changes.old_issue", "changes.new_issue"), // GitHub's transfers
          "event", List.of("event.message", "event.previous_message", "event.root"), // Slack
          "event.message", List.of("event.previous_message"),
          "traits", List.of("context.traits"), // Segment and RudderStack
          "$set", List.of("properties.$set"), // PostHog
          "$set_once", List.of("properties.$set_once"));

  /** A text, and the fields that hold it in another form. */
  private static final Map<String, List<String>> SAME_TEXT =
      Map.of(
          "event.text", // Slack
          List.of("event.blocks", "event.*.blocks"),
          "event.message.text",
          List.of("event.message.blocks", "event.previous_message.blocks"),
          "object_attributes.note", // GitLab
          List.of("object_attributes.description"));

  /** The objects that {@code changes} is about at GitHub, Gitea, GitLab and Bitbucket. */
  private static final List<String> CHANGED_OBJECTS =
      List.of(
          "object_attributes",
          "issue",
          "pull_request",
          "pullrequest",
          "comment",
          "review",
          "discussion",
          "milestone",
          "label",
          "release");

  /** The fields that the name of Zendesk's event type calls something else. */
  private static final Map<String, String> ZENDESK_WORDS =
      Map.of("email", "identity", "assignee_id", "agent_assignment");

  private SenderCopies() {}

  /** Returns the patterns of the copies of the fields that a pattern selects. */
  public static List<PathPattern> of(PathPattern path) {
    List<PathPattern> copies = new ArrayList<>();
    SAME_SHAPE.forEach(
        (object, places) -> {
          for (PathPattern rest : inside(path, object)) {
            if (!matchesAnywhere(path, rest)) {
              places.forEach(place -> copies.add(rest.after(guess(place))));
            }
          }
        });
    SAME_TEXT.forEach(
        (text, places) -> {
          if (inside(path, text).stream().anyMatch(rest -> rest.moves().isEmpty())) {
            places.forEach(place -> copies.add(new PathPattern(guess(place))));
          }
        });
    changedFields(path).forEach(field -> copies.add(inChanges(field)));
    inside(path, "issue.fields").forEach(field -> copies.addAll(inJiraChangelog(field)));
    inside(path, "detail").forEach(field -> copies.addAll(inZendeskEvent(field)));
    return copies;
  }

  /** Returns whether a path such as {@code **.email} finds this rest in a copy by itself. */
  private static boolean matchesAnywhere(PathPattern path, PathPattern rest) {
    return path.moves().equals(rest.atAnyDepth().moves())
        || (path.moves().get(0) == Wildcard.ANY_DEPTH && path.moves().equals(rest.moves()));
  }

  /** Returns what a path selects among the fields that {@code changes} may list. */
  private static Set<PathPattern> changedFields(PathPattern path) {
    Set<PathPattern> fields = new HashSet<>();
    if (!path.startsWithKey("changes")) {
      path.addTo(fields); // GitLab has assignees and labels at the top level
      CHANGED_OBJECTS.forEach(object -> fields.addAll(inside(path, object)));
      // Any other object, unless it is selected whole, because the changes may be another's.
      if (path.moves().size() > 1 && path.moves().get(1) instanceof PathPattern.Key) {
        fields.add(path.next(false));
      }
    }
    return fields;
  }

  /** Selects a field's whole entry, because each sender has its own names for old and new. */
  private static PathPattern inChanges(PathPattern field) {
    List<Move> moves = field.moves();
    if (moves.size() > 1 && moves.get(0) == Wildcard.ONE) {
      return field.next(false).atAnyDepth().after(guess("changes.*"));
    }
    boolean isKey = !moves.isEmpty() && moves.get(0) instanceof PathPattern.Key;
    return new PathPattern(isKey ? moves.subList(0, 1) : moves).after(guess("changes"));
  }

  /** Each item of Jira's changelog names its field. */
  private static List<PathPattern> inJiraChangelog(PathPattern field) {
    return names(field).stream()
        .map(name -> name.isEmpty() ? ".*" : Pattern.quote(name))
        .map(name -> new Label(Pattern.compile("(?i)field(Id)?=" + name)))
        .flatMap(
            label ->
                Stream.of("from", "fromString", "to", "toString")
                    .map(value -> labelled(label, value).after(guess("changelog.items"))))
        .toList();
  }

  /** Zendesk's event type names the field whose values are in {@code event}. */
  private static List<PathPattern> inZendeskEvent(PathPattern field) {
    return names(field).stream()
        .map(name -> ZENDESK_WORDS.getOrDefault(name, name.replaceFirst("_id$", "")))
        .map(word -> Pattern.compile("type=zen:event-type.*\\.\\w*" + Pattern.quote(word) + ".*"))
        .map(type -> labelled(new Label(type), "event"))
        .toList();
  }

  /**
   * Returns the name of the field at which a pattern starts, or an empty string for all fields. A
   * pattern that starts with a wildcard and goes on has no name.
   */
  private static List<String> names(PathPattern field) {
    if (field.moves().isEmpty() || field.moves().equals(List.of(Wildcard.ONE))) {
      return List.of("");
    }
    return field.moves().get(0) instanceof PathPattern.Key key ? List.of(key.name()) : List.of();
  }

  private static PathPattern labelled(Label label, String field) {
    return new PathPattern(List.of(label, new PathPattern.Key(field, true)));
  }

  /** Returns what remains of a path inside the object at these dotted keys. */
  private static Set<PathPattern> inside(PathPattern path, String object) {
    Set<PathPattern> remaining = new HashSet<>();
    path.addTo(remaining);
    for (String key : object.split("\\.", -1)) {
      remaining = PathPattern.follow(remaining, key, /* isElement= */ false);
    }
    return remaining;
  }

  private static List<Move> guess(String place) {
    return Stream.of(place.split("\\.", -1))
        .<Move>map(key -> key.equals("*") ? Wildcard.ONE : new PathPattern.Key(key, true))
        .toList();
  }
}
