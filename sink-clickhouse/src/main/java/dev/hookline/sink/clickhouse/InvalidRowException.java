package dev.hookline.sink.clickhouse;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

/** Thrown for a row that cannot be stored in the table. The row is not added to any block. */
public final class InvalidRowException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int MAX_VALUE_CHARS = 80;
  private static final int MAX_ROW_CHARS = 400;

  private final String column;
  private final String reason;

  /**
   * Reports a value that is invalid for its column. A long value or row is truncated in the
   * message.
   *
   * @param type the column's ClickHouse type
   * @param value the invalid value, which may be null
   * @param row the stream element that contains the value
   */
  public InvalidRowException(String column, String type, Object value, String reason, Object row) {
    this(
        column,
        "column '%s' %s cannot hold %s: %s"
            .formatted(column, type, truncate(value, MAX_VALUE_CHARS), reason),
        row);
  }

  /**
   * Reports a row that is too large for a block. A long row is truncated in the message.
   *
   * @param bytes the size of the encoded row
   * @param limit the size in bytes of the largest row that fits into a block
   * @param row the stream element
   */
  public InvalidRowException(long bytes, long limit, Object row) {
    this(
        "",
        "the row has %d bytes and a block holds at most %d: shorten the row or raise maxBlockBytes"
            .formatted(bytes, limit),
        row);
  }

  private InvalidRowException(String column, String reason, Object row) {
    super(reason + "; row: " + truncate(row, MAX_ROW_CHARS));
    this.column = column;
    this.reason = reason;
  }

  /** Returns the message without the description of the row at its end. */
  public String reason() {
    return reason;
  }

  /** Returns the name of the column with the invalid value; empty if the whole row is too large. */
  public String column() {
    return column;
  }

  private static String truncate(Object value, int limit) {
    if (value == null) {
      return "null";
    }
    String text = readable(value).toString();
    String head = text.length() <= limit ? text : text.substring(0, limit) + "…";
    String shown =
        value instanceof CharSequence || value instanceof byte[] ? "'" + head + "'" : head;
    return text.length() <= limit ? shown : shown + " (" + text.length() + " characters)";
  }

  /** Decodes byte arrays as UTF-8 for the message, including those inside lists and maps. */
  private static Object readable(Object value) {
    if (value instanceof byte[] bytes) {
      return new String(bytes, StandardCharsets.UTF_8);
    } else if (value instanceof Collection<?> elements) {
      return elements.stream().map(InvalidRowException::readable).toList();
    } else if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(entry -> readable(entry.getKey()) + "=" + readable(entry.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    return value;
  }
}
