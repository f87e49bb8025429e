package dev.hookline.sink.clickhouse.internal.block;

/** A sealed block that waits for its commit, in memory or in a file. It is Flink's committable. */
public sealed interface PendingBlock permits SealedBlock, BlockFile {

  /** The block's id. */
  BlockToken token();

  /** In milliseconds since 1970 UTC. */
  long sealedAtMillis();

  /** The size of the block's LZ4 frame. */
  int compressedBytes();
}
