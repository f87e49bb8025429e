package dev.hookline.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.clients.ControlCharacters;
import java.util.regex.Pattern;

/**
 * Escapes the values in a rule's row so that they cannot add a line, a link or a mention to a
 * message. Values such as a pull request's title may have been written by an outsider.
 */
final class ValueEscaper {
  private static final Pattern URL = Pattern.compile("https?://[^\\s\\p{Z}]+");
  private static final Pattern MARKUP_IN_URL = Pattern.compile("[<>|\\[\\]{}\\\\\"@]");

  /**
   * Matches the positions at which an inserted space disables a link or a mention in Slack,
   * Markdown or Jira.
   */
  private static final Pattern INSIDE_MARKUP =
      Pattern.compile(
          String.join(
              "|",
              "(?<=:)(?=//)",
              "(?<=\\b(?i:www))(?=\\.)",
              "(?<=@)(?=\\p{L})",
              "(?<=\\B@)(?=\\w)",
              "(?<=<)(?=[!#]|users/|[^<>\\s]{1,400}\\|)",
              "(?<=])(?=\\()",
              "(?<=\\[)(?=~)"));

  /**
   * Matches the position after a dot in a domain name. A zero-width space inserted there stops
   * Slack from turning the name into a link. It is invisible, so a file name that also matches
   * looks unchanged.
   */
  private static final Pattern INSIDE_DOMAIN = Pattern.compile("(?<=[\\p{L}\\d]\\.)(?=\\p{L}{2})");

  private ValueEscaper() {}

  /**
   * Returns a copy of a row with {@link #forText} applied to all strings, except in the {@code
   * payload} column.
   */
  static ObjectNode of(JsonNode row) {
    ObjectNode safe = JsonNodeFactory.instance.objectNode();
    row.forEachEntry(
        (name, value) -> safe.set(name, name.equals("payload") ? value : of(name, value)));
    return safe;
  }

  private static JsonNode of(String column, JsonNode value) {
    if (value.isObject()) {
      return of(value);
    }
    if (value.isArray()) {
      return JsonNodeFactory.instance
          .arrayNode()
          .addAll(value.valueStream().map(element -> of(column, element)).toList());
    }
    return value.isTextual() ? TextNode.valueOf(forText(column, value.asText())) : value;
  }

  /**
   * Puts a value on one line, and disables its links and mentions. A URL remains a link only in a
   * column named {@code url} or {@code *_url}.
   */
  static String forText(String column, String value) {
    String line = ControlCharacters.toOneLine(value);
    return isLink(column, line)
        ? MARKUP_IN_URL.matcher(line).replaceAll(c -> "%%%02X".formatted((int) c.group().charAt(0)))
        : INSIDE_MARKUP.matcher(line).replaceAll(" ");
  }

  /** Escapes a value for Slack, Mattermost and Google Chat. */
  static String forSlack(String column, String value) {
    String text = forText(column, value);
    return (isLink(column, text) ? text : INSIDE_DOMAIN.matcher(text).replaceAll("\u200b"))
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;");
  }

  /** Escapes a value for Jira's wiki markup, in which two backslashes break the line. */
  static String forJira(String column, String value) {
    String text = forText(column, value);
    return isLink(column, text)
        ? text
        : text.replace("&#", "& #").replace("\\", "&#92;").replaceAll("[\\[\\]{}!|]", "\\\\$0");
  }

  private static boolean isLink(String column, String value) {
    return (column.equals("url") || column.endsWith("_url")) && URL.matcher(value).matches();
  }
}
