package dev.hookline.sink.clickhouse;

import dev.hookline.sink.clickhouse.internal.row.CodecResolver;
import java.io.Serializable;
import java.util.Objects;

/**
 * A column that the sink writes.
 *
 * @param type the ClickHouse type, formatted as the server prints it, such as {@code DateTime64(3,
 *     'UTC')}
 */
public record Column(String name, String type) implements Serializable {

  /** Validates the type, and formats it as the server prints it. */
  public Column {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(type, "type");
    if (name.isBlank()) {
      throw new IllegalArgumentException("a column of type " + type + " has no name");
    }
    try {
      type = CodecResolver.canonical(type);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("column '" + name + "': " + e.getMessage(), e);
    }
  }

  /**
   * Creates a column.
   *
   * @param type a ClickHouse type, such as {@code Nullable(String)} or {@code Decimal64(2)}
   * @throws IllegalArgumentException if the name is blank, or the type is malformed or not
   *     supported; in the last case the message lists the supported types
   */
  public static Column of(String name, String type) {
    return new Column(name, type);
  }
}
