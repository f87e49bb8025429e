package dev.hookline.sink.clickhouse.internal.block;

/**
 * A sealed block that is waiting to be committed, in memory or in a file. This is the sink's
 * committable.
 */
public sealed interface PendingBlock permits SealedBlock, BlockFile {

  /** The block's id. */
  BlockToken token();

  /** The shard for which the block was sealed. */
  Shard shard();

  /** When the block was sealed, in epoch millis. */
  long sealedAtMillis();

  /** The size of the block's LZ4 frame. */
  int compressedBytes();
}
