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
   * Sets every column of the {@link TableSchema} once, in its order. The row must depend on the
   * value alone, because it is mapped again after a restart.
   */
  void map(T value, RowWriter row);

  /** Returns what an {@link InvalidRowException} shows for a value; by default the value itself. */
  default Object describe(T value) {
    return value;
  }
}
