package dev.hookline.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.MessageIds;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts a result row of an alert rule into a message for the outbox. */
record MessageFactory(AlertRule rule, DestinationConfig destination, BodyTemplate template) {
  /** The placeholders that a template may use besides the columns and the destination's fields. */
  private static final List<String> PROVIDED =
      List.of(
          "id",
          "org",
          "rule",
          "text",
          "slack_text",
          "jira_text",
          "order_key",
          "event_action",
          "row",
          "safe_row");

  /** The maximum length of a message's text. PagerDuty rejects a summary over 1,024 characters. */
  private static final int MAX_TEXT_LENGTH = 1_000;

  private static final int MAX_VALUE_LENGTH = 400;

  /** Marks a line of a rule's text as a list item, which is repeated for each array element. */
  private static final String BULLET = "•";

  private static final int MAX_LIST_ITEMS = 20;

  /** Validates that every placeholder in the text and the template will have a value. */
  void validate(Set<String> columns) {
    for (String name : BodyTemplate.placeholdersIn(rule.text())) {
      rule.require(
          "text",
          columns.contains(name),
          "uses {" + name + "}, but the SELECT returns only " + String.join(", ", columns));
    }
    for (String name : template.placeholders()) {
      rule.require(
          "to",
          columns.contains(name)
              || PROVIDED.contains(name)
              || destination.fields().containsKey(name),
          "has a template that uses {"
              + name
              + "}; add it to the SELECT, or set destinations."
              + rule.destination()
              + ".fields."
              + name);
    }
  }

  /**
   * Creates the message for one row.
   *
   * @param causedAt the time in the row's {@code at} column; null if the rule has no {@code at}
   *     column
   */
  Message create(String org, ObjectNode row, @Nullable Instant causedAt) {
    String subject = row.path("subject").asText();
    UUID id =
        MessageIds.of(
            org,
            rule.name(),
            subject,
            row.path("cause").asText(),
            rule.destination(),
            row.path("ordinal").asText("0"));
    UUID orderKey = MessageIds.of(org, rule.destination(), subject);
    boolean resolves = row.path("resolves").asBoolean();
    String text = truncate(text(row, ValueEscaper::forText), MAX_TEXT_LENGTH);
    ObjectNode safeRow = ValueEscaper.of(row);
    ObjectNode values = safeRow.deepCopy();
    destination.fields().forEach((name, value) -> values.put(name, value.reveal()));
    values
        .put("id", id.toString())
        .put("org", org)
        .put("rule", rule.name())
        .put("text", text)
        .put("slack_text", text(row, ValueEscaper::forSlack))
        .put("jira_text", text(row, ValueEscaper::forJira))
        .put("order_key", orderKey.toString())
        .put("event_action", resolves ? "resolve" : "trigger")
        .setAll(Map.of("row", row, "safe_row", safeRow));
    return new Message(
        id,
        org,
        rule.name(),
        rule.destination(),
        truncate(subject, MAX_TEXT_LENGTH),
        orderKey,
        resolves,
        text,
        headers(id, row),
        template.render(values),
        causedAt,
        rule.expire(),
        row.path("once_keys")
            .valueStream()
            .map(key -> MessageIds.of(org, rule.name(), subject, key.asText(), rule.destination()))
            .distinct()
            .toList());
  }

  private static Map<String, String> headers(UUID id, ObjectNode row) {
    String path =
        row.path("url_path")
            .valueStream()
            .map(segment -> "/" + URLEncoder.encode(segment.asText(), UTF_8).replace("+", "%20"))
            .collect(Collectors.joining());
    return path.isEmpty()
        ? Map.of("webhook-id", id.toString())
        : Map.of("webhook-id", id.toString(), Message.URL_PATH, path);
  }

  private String text(ObjectNode row, BinaryOperator<String> escape) {
    BinaryOperator<String> safe =
        (column, value) -> escape.apply(column, truncate(value, MAX_VALUE_LENGTH));
    List<String> lines = new ArrayList<>();
    for (String line : rule.text().lines().toList()) {
      for (ObjectNode values : line.startsWith(BULLET) ? items(line, row) : List.of(row)) {
        lines.add(BodyTemplate.fill(line, values, safe));
      }
    }
    return String.join("\n", lines);
  }

  /**
   * Expands a bulleted line of the rule's text into at most 20 list items, and returns the
   * placeholder values of each. An item is a copy of the row in which each array that the line uses
   * is replaced by one element: the first for the first item, and so on.
   */
  private static List<ObjectNode> items(String line, ObjectNode row) {
    List<String> arrays =
        BodyTemplate.placeholdersIn(line).stream()
            .filter(name -> row.path(name).isArray())
            .toList();
    int count = arrays.stream().mapToInt(name -> row.get(name).size()).min().orElse(1);
    List<ObjectNode> items = new ArrayList<>();
    for (int index = 0; index < Math.min(count, MAX_LIST_ITEMS); index++) {
      ObjectNode item = row.objectNode().setAll(row);
      for (String name : arrays) {
        item.set(name, row.get(name).get(index));
      }
      items.add(item);
    }
    return items;
  }

  private static String truncate(String text, int length) {
    return text.codePointCount(0, text.length()) <= length
        ? text
        : text.substring(0, text.offsetByCodePoints(0, length - 1)) + "…";
  }
}
