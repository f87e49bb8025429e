package dev.hookline.sink.clickhouse;

import java.io.Serializable;

/**
 * Computes the partition of a row, so that a block contains rows of one partition only.
 *
 * @param <T> the stream's type
 */
@FunctionalInterface
public interface PartitionKey<T> extends Serializable {

  /**
   * Returns a key with equals and hashCode, such as {@code 202511} for {@code toYYYYMM(…)}. Rows of
   * different partitions must have different keys.
   */
  Object of(T value);
}
