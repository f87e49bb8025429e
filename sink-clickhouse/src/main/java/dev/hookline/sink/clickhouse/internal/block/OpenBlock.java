package dev.hookline.sink.clickhouse.internal.block;

import java.nio.ByteBuffer;
import java.util.UUID;

/** A block that still accepts rows. It compresses them as they arrive. */
final class OpenBlock {
  /** The size of the {@code ingest_block} column, which is appended to each row. */
  static final int ROW_OVERHEAD = 16;

  private final BlockToken token;
  private final byte[] tokenBytes;
  private final Lz4Frame frame = new Lz4Frame();
  private int rows;
  private int rawBytes;

  OpenBlock(BlockToken token, byte[] header) {
    this.token = token;
    UUID uuid = token.value();
    // RowBinary writes a UUID as two little-endian halves.
    this.tokenBytes =
        ByteBuffer.allocate(ROW_OVERHEAD)
            .putLong(Long.reverseBytes(uuid.getMostSignificantBits()))
            .putLong(Long.reverseBytes(uuid.getLeastSignificantBits()))
            .array();
    frame.write(header, header.length);
    this.rawBytes = header.length;
  }

  void add(byte[] row, int length) {
    frame.write(row, length);
    frame.write(tokenBytes, tokenBytes.length);
    rows++;
    rawBytes += length + ROW_OVERHEAD;
  }

  int rows() {
    return rows;
  }

  int rawBytes() {
    return rawBytes;
  }

  /** The compressed size so far. Excludes the latest rows, which are still buffered. */
  int compressedBytes() {
    return frame.compressedBytes();
  }

  /** The memory for rows that are not compressed yet. */
  int bufferBytes() {
    return frame.bufferBytes();
  }

  /** Compresses the buffered rows and frees their memory. */
  void releaseBuffer() {
    frame.releaseBuffer();
  }

  SealedBlock seal(Shard shard, long nowMillis) {
    return SealedBlock.seal(token, shard, nowMillis, rows, rawBytes, frame.finish());
  }
}
