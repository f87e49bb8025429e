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
   * Returns the partition key of a value, such as {@code 202511} for {@code toYYYYMM(…)}. The key
   * must implement {@code equals} and {@code hashCode}, and must differ for rows of different
   * partitions.
   */
  Object of(T value);
}
