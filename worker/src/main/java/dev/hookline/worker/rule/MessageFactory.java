package dev.hookline.worker.rule;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.MessageIds;
import dev.hookline.worker.send.DestinationConfig;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Turns a row of a rule into its message. */
record MessageFactory(Rule rule, DestinationConfig destination, BodyTemplate template) {
  /** What a template may use beside the columns and the destination's fields. */
  private static final List<String> PROVIDED =
      List.of("id", "org", "rule", "text", "slack_text", "order_key", "event_action", "row");

  /** PagerDuty refuses a summary over 1,024 characters. */
  private static final int LONGEST_TEXT = 1_000;

  private static final int LONGEST_VALUE = 400;

  /** Checks that text and template use only names that will have a value. */
  void check(Set<String> columns) {
    for (String name : BodyTemplate.namesIn(rule.text())) {
      rule.check(
          "text",
          columns.contains(name),
          "uses {" + name + "}, but the SELECT returns only " + String.join(", ", columns));
    }
    for (String name : template.names()) {
      rule.check(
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
   * Creates the message.
   *
   * @param causedAt null if the rule does not say
   */
  Message create(String org, ObjectNode row, Instant causedAt) {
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
    String text =
        cut(BodyTemplate.fill(rule.text(), row, value -> cut(value, LONGEST_VALUE)), LONGEST_TEXT);
    ObjectNode values = row.deepCopy();
    destination.fields().forEach((name, value) -> values.put(name, value.reveal()));
    values
        .put("id", id.toString())
        .put("org", org)
        .put("rule", rule.name())
        .put("text", text)
        .put("slack_text", BodyTemplate.fill(rule.text(), row, MessageFactory::forSlack))
        .put("order_key", orderKey.toString())
        .put("event_action", resolves ? "resolve" : "trigger")
        .set("row", row);
    return new Message(
        id,
        org,
        rule.name(),
        rule.destination(),
        cut(subject, LONGEST_TEXT),
        orderKey,
        resolves,
        text,
        Map.of("webhook-id", id.toString()),
        template.render(values),
        causedAt,
        rule.expire());
  }

  /**
   * The title of a pull request must not be able to mention a whole channel, or to disguise a link.
   */
  private static String forSlack(String value) {
    return cut(value, LONGEST_VALUE)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("](", "] (")
        .replaceAll("(?i)@(?=channel|here|all|everyone)", "@ ");
  }

  private static String cut(String text, int length) {
    return text.codePointCount(0, text.length()) <= length
        ? text
        : text.substring(0, text.offsetByCodePoints(0, length - 1)) + "…";
  }
}
