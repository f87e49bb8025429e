package dev.hookline.panels;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.hookline.clients.Numbers;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value of a query result, with its formatted text.
 *
 * @param value the raw value from ClickHouse's JSON
 * @param text formatted for display
 */
public record Cell(JsonNode value, String text) {

  /** The text that is shown for a missing value. */
  private static final String NONE = "–";

  private static final String BARS = "▁▂▃▄▅▆▇█";
  private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

  /**
   * Formats a value of any type for a table.
   *
   * @param value the raw value from ClickHouse's JSON
   * @param type ClickHouse's name of the column's type
   * @param unit the unit of a number
   * @param zone the time zone in which times are shown
   */
  public static Cell of(JsonNode value, String type, @Nullable ColumnUnit unit, ZoneId zone) {
    return new Cell(value, text(value, type, unit, zone));
  }

  /** Formats a value that is not a timestamp. */
  public static Cell of(JsonNode value, ColumnUnit unit) {
    return of(value, "", unit, ZoneOffset.UTC);
  }

  /** Creates a cell of plain text. An empty text is a missing value. */
  public static Cell of(String text) {
    return of(JsonNodeFactory.instance.textNode(text), ColumnUnit.NUMBER);
  }

  /** Returns the cell for a missing value, which is shown as a dash. */
  public static Cell none() {
    return new Cell(JsonNodeFactory.instance.nullNode(), NONE);
  }

  /** Formats a number with its noun, such as {@code 5 deployments}. */
  public static String count(long number, String noun) {
    return Numbers.count(number, noun);
  }

  private static String text(JsonNode value, String type, @Nullable ColumnUnit unit, ZoneId zone) {
    if (value.isNull() || (value.asText().isEmpty() && !value.isArray())) {
      return NONE;
    }
    if (value.isNumber() && unit != null) {
      return number(value.asDouble(), unit);
    }
    if (value.isArray()) {
      List<String> elements = value.valueStream().map(JsonNode::asText).toList();
      return elements.isEmpty() ? NONE : String.join(", ", elements);
    }
    if (type.contains("DateTime")) {
      LocalDateTime utc = LocalDateTime.parse(value.asText().replace(' ', 'T'));
      return MINUTE.format(utc.atZone(ZoneOffset.UTC).withZoneSameInstant(zone));
    }
    return value.asText();
  }

  /** Formats a number, such as {@code 2 d 3 h} or {@code 12 %}. */
  public static String number(double value, ColumnUnit unit) {
    return switch (unit) {
      case SECONDS -> Numbers.duration(value);
      case WORKING_SECONDS -> Numbers.workingDuration(value);
      case SHARE -> Numbers.decimal(value * 100, Math.abs(value) < 0.1) + " %";
      case NUMBER -> Numbers.count(value);
    };
  }

  /**
   * Formats a series as a sparkline of block characters. A missing value is a blank, and a series
   * of only zeros is entirely blank.
   */
  public static Cell trend(List<JsonNode> values) {
    double max = values.stream().mapToDouble(JsonNode::asDouble).reduce(0, Math::max);
    StringBuilder bars = new StringBuilder();
    for (JsonNode value : values) {
      int height = (int) Math.round(value.asDouble() / max * (BARS.length() - 1));
      bars.append(value.isNull() || max == 0 ? ' ' : BARS.charAt(height));
    }
    return new Cell(JsonNodeFactory.instance.arrayNode().addAll(values), bars.toString());
  }
}
