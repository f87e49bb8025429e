package dev.hookline.sink.clickhouse.internal.settings;

import java.io.Serializable;

/**
 * Limits of one block, and of all blocks that are open at the same time.
 *
 * @param maxRows rows of a block
 * @param maxBytes bytes of a block before compression, header included
 * @param maxOpenPartitions open blocks; each partition with rows has one
 * @param maxOpenBytes compressed bytes in all open blocks
 */
public record BlockLimits(int maxRows, int maxBytes, int maxOpenPartitions, long maxOpenBytes)
    implements Serializable {
  /** 50,000 rows and 8 MB. */
  public static final BlockLimits DEFAULT = of(50_000, 8_000_000);

  /**
   * A block is also sealed at this compressed size, so that incompressible rows make small blocks.
   */
  public static final int MAX_COMPRESSED_BYTES = 8_000_000;

  /** Enough for monthly partitions over the whole range of DateTime64, which is 4,800 months. */
  private static final int MAX_OPEN_PARTITIONS = 5000;

  /** ClickHouse splits an insert of more rows into several blocks. */
  private static final int SERVER_MAX_ROWS = 1_048_449;

  /** ClickHouse splits an insert of more bytes into several blocks. */
  private static final int SERVER_MAX_BYTES = 268_402_944;

  /**
   * Rejects limits at which ClickHouse would split a block, because such an insert cannot be
   * retried safely.
   */
  public BlockLimits {
    requireBetween("maxBlockRows", maxRows, 1, SERVER_MAX_ROWS);
    requireBetween("maxBlockBytes", maxBytes, 1024, SERVER_MAX_BYTES);
  }

  /** Returns limits under which all open blocks together may hold twice {@code maxBytes}. */
  public static BlockLimits of(int maxRows, int maxBytes) {
    return new BlockLimits(maxRows, maxBytes, MAX_OPEN_PARTITIONS, 2L * maxBytes);
  }

  /** Returns limits for slightly larger blocks. */
  public BlockLimits plusBytes(int extra) {
    return new BlockLimits(
        maxRows,
        Math.min(SERVER_MAX_BYTES, maxBytes + extra),
        maxOpenPartitions,
        maxOpenBytes + extra);
  }

  private static void requireBetween(String name, long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          name + " is " + value + " and must be between " + min + " and " + max);
    }
  }
}
