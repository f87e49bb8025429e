package dev.hookline.sink.clickhouse.internal.block;

import java.io.IOException;

/**
 * A sealed block whose frame is in a file.
 *
 * @param withoutFrame the block with an empty frame, and with the hash of the real one
 * @param path the file's URI
 */
public record BlockFile(SealedBlock withoutFrame, int compressedBytes, String path)
    implements PendingBlock {

  /** Describes a block whose frame has been written to {@code path}. */
  public static BlockFile of(SealedBlock block, String path) {
    return new BlockFile(block.withFrame(new byte[0]), block.compressedBytes(), path);
  }

  /**
   * Returns the whole block.
   *
   * @param frame the file's content
   * @throws IOException if that is not the frame which was written
   */
  public SealedBlock withFrame(byte[] frame) throws IOException {
    return withoutFrame.withFrame(frame).verified();
  }

  @Override
  public BlockToken token() {
    return withoutFrame.token();
  }

  @Override
  public long sealedAtMillis() {
    return withoutFrame.sealedAtMillis();
  }
}
