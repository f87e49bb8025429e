package dev.hookline.sink.clickhouse.internal.settings;

import dev.hookline.sink.clickhouse.DeliveryMode;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * All settings of a sink except the user's functions. {@code ClickHouseSinkBuilder} describes them.
 *
 * @param shards one entry, unless the target is a Distributed table
 * @param blocksDirectory empty for the default
 * @param rejectedBlocksDirectory empty if rejected blocks are not saved
 */
public record SinkSettings(
    List<ConnectionSettings> shards,
    TargetTable target,
    DeliveryMode deliveryMode,
    BlockLimits blocks,
    RetryPolicy retries,
    Duration flushInterval,
    long maxUncommittedBytes,
    String blocksDirectory,
    long maxBlockFilesBytes,
    int parallelInserts,
    String rejectedBlocksDirectory)
    implements Serializable {
  /** Each parallel insert holds a block in memory, and the server gains nothing from more. */
  private static final int MAX_PARALLEL_INSERTS = 8;

  /** Rejects a missing value and a number out of range. */
  public SinkSettings {
    Objects.requireNonNull(deliveryMode, "deliveryMode is missing: AT_LEAST_ONCE or EXACTLY_ONCE");

    Objects.requireNonNull(flushInterval, "flushInterval");
    Objects.requireNonNull(rejectedBlocksDirectory, "rejectedBlocksDirectory");
    Objects.requireNonNull(blocksDirectory, "blocksDirectory");
    if (maxUncommittedBytes < 0 || maxBlockFilesBytes < 0) {
      throw new IllegalArgumentException(
          "maxUncommittedBytes is %d and maxBlockFilesBytes is %d: neither may be negative"
              .formatted(maxUncommittedBytes, maxBlockFilesBytes));
    }
    if (parallelInserts < 1 || parallelInserts > MAX_PARALLEL_INSERTS) {
      throw new IllegalArgumentException(
          "parallelInserts is %d and must be between 1 and %d"
              .formatted(parallelInserts, MAX_PARALLEL_INSERTS));
    }
    if (flushInterval.toMillis() < 1) {
      throw new IllegalArgumentException(
          "flushInterval is " + flushInterval + " and must be at least 1 ms");
    }
  }
}
