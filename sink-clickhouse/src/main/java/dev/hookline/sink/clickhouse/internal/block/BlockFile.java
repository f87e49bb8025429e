package dev.hookline.sink.clickhouse.internal.block;

import java.io.IOException;

/**
 * A sealed block whose compressed rows (its LZ4 frame) are stored in a file.
 *
 * @param withoutFrame the block's metadata, with an empty frame but the checksum of the real one
 * @param path the file's URI
 */
public record BlockFile(SealedBlock withoutFrame, int compressedBytes, String path)
    implements PendingBlock {

  /** Describes a block whose frame has been written to {@code path}. */
  public static BlockFile of(SealedBlock block, String path) {
    return new BlockFile(block.withFrame(new byte[0]), block.compressedBytes(), path);
  }

  /**
   * Returns the complete block.
   *
   * @param frame the file's content
   * @throws IOException if the content does not match the block's hash
   */
  public SealedBlock withFrame(byte[] frame) throws IOException {
    return withoutFrame.withFrame(frame).verified();
  }

  @Override
  public BlockToken token() {
    return withoutFrame.token();
  }

  @Override
  public Shard shard() {
    return withoutFrame.shard();
  }

  @Override
  public long sealedAtMillis() {
    return withoutFrame.sealedAtMillis();
  }
}
