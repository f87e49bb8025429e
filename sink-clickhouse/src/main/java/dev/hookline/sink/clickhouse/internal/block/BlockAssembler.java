package dev.hookline.sink.clickhouse.internal.block;

import dev.hookline.sink.clickhouse.internal.settings.BlockLimits;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Collects rows into blocks of one partition each, because ClickHouse writes and deduplicates an
 * insert atomically only if all its rows belong to one partition.
 *
 * <p>An open block needs memory only in proportion to its rows. Thousands can therefore be open at
 * once, and rows that arrive in any order still make one block for each partition.
 *
 * <p>Not thread-safe.
 */
public final class BlockAssembler {
  /** If the buffers of all open blocks exceed this size, their rows are compressed early. */
  static final int MAX_BUFFER_BYTES = 8 << 20;

  private record Partition(Shard shard, Object key) {}

  private final byte[] header;
  private final BlockLimits limits;
  private final Supplier<BlockToken> tokens;
  private final Clock clock;
  private final Map<Partition, OpenBlock> open = new LinkedHashMap<>();
  private long bufferBytes;
  private long openCompressedBytes;

  /**
   * Creates an empty assembler.
   *
   * @param header the first bytes of each block
   * @param tokens returns a new token on each call
   */
  public BlockAssembler(
      byte[] header, BlockLimits limits, Supplier<BlockToken> tokens, Clock clock) {
    this.header = header;
    this.limits = limits;
    this.tokens = tokens;
    this.clock = clock;
  }

  /** Returns the size in bytes of the largest row that fits into a block. */
  public int maxRowBytes() {
    return maxRowBytes(header, limits.maxBytes());
  }

  /**
   * Returns the size in bytes of the largest row that fits into a block with this header and size.
   */
  public static int maxRowBytes(byte[] header, int maxBlockBytes) {
    return maxBlockBytes - header.length - OpenBlock.ROW_OVERHEAD;
  }

  /** Whether there is no open block. */
  public boolean isEmpty() {
    return open.isEmpty();
  }

  /** The compressed size of the open blocks. Excludes the rows that are not compressed yet. */
  long openCompressedBytes() {
    return openCompressedBytes;
  }

  /** The memory for rows that are not compressed yet. */
  long bufferBytes() {
    return bufferBytes;
  }

  /**
   * Adds a row to the block of its shard and partition.
   *
   * @param partitionKey a key with equals and hashCode
   * @param row an array whose first {@code length} bytes are the row
   * @param length at most {@link #maxRowBytes()}
   * @return the blocks that were sealed, usually none
   */
  public List<SealedBlock> add(Shard shard, Object partitionKey, byte[] row, int length) {
    if (length > maxRowBytes()) {
      throw new IllegalArgumentException(
          "a row of " + length + " bytes does not fit into a block: the limit is " + maxRowBytes());
    }
    Partition partition = new Partition(shard, partitionKey);
    int bytes = length + OpenBlock.ROW_OVERHEAD;
    List<SealedBlock> sealed = new ArrayList<>(0);
    OpenBlock block = open.get(partition);
    if (block != null && block.rawBytes() + bytes > limits.maxBytes()) {
      sealed.add(seal(partition));
      block = null;
    }
    if (block == null) {
      if (open.size() >= limits.maxOpenPartitions()) {
        sealed.add(seal(largestPartition()));
      }
      block = new OpenBlock(tokens.get(), header);
      open.put(partition, block);
    } else {
      subtractFromTotals(block);
    }
    block.add(row, length);
    addToTotals(block);
    if (block.rows() >= limits.maxRows()
        || block.compressedBytes() >= BlockLimits.MAX_COMPRESSED_BYTES) {
      sealed.add(seal(partition));
    }
    if (bufferBytes > MAX_BUFFER_BYTES) {
      releaseBuffers();
    }
    while (openCompressedBytes > limits.maxOpenBytes()) {
      sealed.add(seal(largestPartition()));
    }
    return sealed;
  }

  /** Seals all open blocks, the oldest first. */
  public List<SealedBlock> sealAll() {
    List<SealedBlock> sealed = new ArrayList<>(open.size());
    for (Partition partition : List.copyOf(open.keySet())) {
      sealed.add(seal(partition));
    }
    return sealed;
  }

  private void releaseBuffers() {
    for (OpenBlock block : open.values()) {
      subtractFromTotals(block);
      block.releaseBuffer();
      addToTotals(block);
    }
  }

  private void addToTotals(OpenBlock block) {
    openCompressedBytes += block.compressedBytes();
    bufferBytes += block.bufferBytes();
  }

  private void subtractFromTotals(OpenBlock block) {
    openCompressedBytes -= block.compressedBytes();
    bufferBytes -= block.bufferBytes();
  }

  /** Returns the partition of the largest open block; the oldest one on a tie. */
  private Partition largestPartition() {
    return open.entrySet().stream()
        .max(Comparator.comparingInt(entry -> entry.getValue().rawBytes()))
        .orElseThrow()
        .getKey();
  }

  private SealedBlock seal(Partition partition) {
    OpenBlock block = open.remove(partition);
    subtractFromTotals(block);
    return block.seal(partition.shard(), clock.millis());
  }
}
