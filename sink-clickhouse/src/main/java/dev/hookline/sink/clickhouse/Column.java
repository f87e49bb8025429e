package dev.hookline.sink.clickhouse;

import dev.hookline.sink.clickhouse.internal.row.CodecResolver;
import java.io.Serializable;
import java.util.Objects;

/**
 * A column of the table.
 *
 * @param type its ClickHouse type in the server's notation, such as {@code DateTime64(3, 'UTC')}
 */
public record Column(String name, String type) implements Serializable {

  /** Normalizes the type to the server's notation. */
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
   * @param type in any notation that ClickHouse accepts
   * @throws IllegalArgumentException if the sink does not support the type; the message lists the
   *     supported ones
   */
  public static Column of(String name, String type) {
    return new Column(name, type);
  }
}
