package dev.hookline.sink.clickhouse.internal.writer;

import dev.hookline.sink.clickhouse.InvalidRowException;
import dev.hookline.sink.clickhouse.PartitionKey;
import dev.hookline.sink.clickhouse.internal.block.BlockAssembler;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.row.RowBuffer;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import dev.hookline.sink.clickhouse.internal.shard.ShardRouter;
import java.util.List;

/**
 * Encodes values of the stream and adds their rows to blocks.
 *
 * @param <T> the stream's type
 */
final class RowBatcher<T> {
  private final RowEncoder<T> encoder;
  private final ShardRouter shards;
  private final PartitionKey<T> partitionKey;
  private final BlockAssembler assembler;
  private final boolean validated;

  /**
   * Creates an empty batcher.
   *
   * @param validated whether {@code validation()} should have removed invalid rows
   */
  RowBatcher(
      RowEncoder<T> encoder,
      ShardRouter shards,
      PartitionKey<T> partitionKey,
      BlockAssembler assembler,
      boolean validated) {
    this.encoder = encoder;
    this.shards = shards;
    this.partitionKey = partitionKey;
    this.assembler = assembler;
    this.validated = validated;
  }

  /**
   * Adds a row.
   *
   * @return the blocks that were sealed, usually none
   * @throws InvalidRowException if the row is invalid and the sink has no {@code invalidRowOutput}
   * @throws IllegalStateException if the row is invalid and the sink has an {@code
   *     invalidRowOutput}, which means that the stream did not pass through {@code validation()}
   */
  List<SealedBlock> add(T value) {
    RowBuffer row;
    try {
      row = encoder.encode(value);
      if (row.size() > assembler.maxRowBytes()) {
        throw new InvalidRowException(row.size(), assembler.maxRowBytes(), encoder.describe(value));
      }
    } catch (InvalidRowException e) {
      if (validated) {
        throw new IllegalStateException(
            "the sink has an invalidRowOutput, but the stream was not validated: use"
                + " stream.process(sink.validation()).sinkTo(sink); "
                + e.getMessage(),
            e);
      }
      throw e;
    }
    List<SealedBlock> blocks =
        assembler.add(shards.shardOf(encoder), partitionKey.of(value), row.array(), row.size());
    row.clear();
    return sealed(blocks);
  }

  /** Seals all open blocks. */
  List<SealedBlock> sealAll() {
    return sealed(assembler.sealAll());
  }

  private List<SealedBlock> sealed(List<SealedBlock> blocks) {
    if (!blocks.isEmpty()) {
      shards.blocksSealed();
    }
    return blocks;
  }

  /** Whether all rows are in sealed blocks. */
  boolean isEmpty() {
    return assembler.isEmpty();
  }
}
