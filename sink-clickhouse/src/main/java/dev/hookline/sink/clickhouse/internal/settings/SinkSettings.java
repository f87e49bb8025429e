package dev.hookline.sink.clickhouse.internal.settings;

import dev.hookline.sink.clickhouse.DeliveryMode;
import java.io.Serializable;
import java.time.Duration;
import java.util.Objects;

/**
 * All settings of a sink except its functions. {@code ClickHouseSinkBuilder} describes them.
 *
 * @param rejectedBlocksDirectory empty if rejected blocks are not saved
 */
public record SinkSettings(
    ConnectionSettings connection,
    TargetTable target,
    DeliveryMode deliveryMode,
    BlockLimits blocks,
    RetryPolicy retries,
    Duration flushInterval,
    long maxUncommittedBytes,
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
    int maxCompressedBlock = Math.min(blocks.maxBytes(), BlockLimits.MAX_COMPRESSED_BYTES);
    if (deliveryMode == DeliveryMode.EXACTLY_ONCE && maxUncommittedBytes < maxCompressedBlock) {
      throw new IllegalArgumentException(
          "maxUncommittedBytes is %d and must hold one compressed block of %d bytes"
              .formatted(maxUncommittedBytes, maxCompressedBlock));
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
