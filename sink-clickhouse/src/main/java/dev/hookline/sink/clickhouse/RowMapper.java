package dev.hookline.sink.clickhouse;

import java.io.Serializable;

/**
 * Turns a value of the stream into a row.
 *
 * @param <T> the stream's type
 */
@FunctionalInterface
public interface RowMapper<T> extends Serializable {

  /**
   * Sets every column of the {@link TableSchema} exactly once, in the schema's order. The result
   * must depend only on the value, because the value may be mapped again after a restart.
   */
  void map(T value, RowWriter row);

  /**
   * Returns the object that represents a value in the message of an {@link InvalidRowException}. By
   * default this is the value itself.
   */
  default Object describe(T value) {
    return value;
  }
}
