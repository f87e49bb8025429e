package dev.hookline.sink.clickhouse.internal.settings;

import dev.hookline.sink.clickhouse.DeliveryMode;
import java.io.Serializable;
import java.time.Duration;
import java.util.Objects;

/**
 * All settings of a sink, without its functions.
 *
 * @param connection how to reach the server
 * @param target the table
 * @param deliveryMode the guarantee
 * @param blocks limits of the blocks
 * @param retries how long a block is retried
 * @param flushInterval {@code AT_LEAST_ONCE}: the longest time that a row waits in an open block
 * @param maxUncommittedBytes {@code EXACTLY_ONCE}: compressed bytes of a subtask that are not
 *     committed, before it slows down the stream
 * @param parallelInserts {@code EXACTLY_ONCE}: connections over which a subtask commits
 * @param refusedBlocksFolder where refused blocks are saved; empty to save none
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
    String refusedBlocksFolder)
    implements Serializable {

  /** Each parallel insert holds a block in memory, and the server gains nothing from more. */
  private static final int MAX_PARALLEL_INSERTS = 8;

  /** Refuses a missing value and a number out of range. */
  public SinkSettings {
    Objects.requireNonNull(connection, "connection");
    Objects.requireNonNull(target, "target");
    Objects.requireNonNull(deliveryMode, "deliveryMode is missing: AT_LEAST_ONCE or EXACTLY_ONCE");
    Objects.requireNonNull(blocks, "blocks");
    Objects.requireNonNull(retries, "retries");
    Objects.requireNonNull(flushInterval, "flushInterval");
    Objects.requireNonNull(refusedBlocksFolder, "refusedBlocksFolder");
    int oneBlock = Math.min(blocks.maxBytes(), BlockLimits.COMPRESSED_BYTES);
    if (deliveryMode == DeliveryMode.EXACTLY_ONCE && maxUncommittedBytes < oneBlock) {
      throw new IllegalArgumentException(
          "maxUncommittedBytes is %d and must hold one compressed block of %d bytes"
              .formatted(maxUncommittedBytes, oneBlock));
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
