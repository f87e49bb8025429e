package dev.hookline.sink.clickhouse.internal.block;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.BLOCKSIZE;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG;
import org.slf4j.LoggerFactory;

/** A block that still accepts rows. It compresses them as they arrive. */
final class OpenBlock {
  /** Bytes of the column {@code ingest_block}, which is added to each row. */
  static final int ROW_OVERHEAD = 16;

  static {
    // In a job's class loader, lz4-java uses its native code only if it is loaded explicitly.
    try {
      LZ4Factory.nativeInstance();
    } catch (AssertionError | LinkageError e) {
      LoggerFactory.getLogger(OpenBlock.class)
          .info("No native LZ4; using the slower Java code: {}", e.toString());
    }
  }

  private final BlockToken token;
  private final byte[] tokenBytes;
  private final FrameBuffer compressed = new FrameBuffer();
  private final LZ4FrameOutputStream out;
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
    try {
      this.out =
          new LZ4FrameOutputStream(
              compressed,
              BLOCKSIZE.SIZE_256KB,
              FLG.Bits.BLOCK_INDEPENDENCE,
              FLG.Bits.CONTENT_CHECKSUM);
      out.write(header);
    } catch (IOException e) {
      throw unexpected(e);
    }
    this.rawBytes = header.length;
  }

  void add(byte[] row, int length) {
    try {
      out.write(row, 0, length);
      out.write(tokenBytes);
    } catch (IOException e) {
      throw unexpected(e);
    }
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
    return compressed.size();
  }

  SealedBlock seal(long nowMillis) {
    try {
      out.close();
    } catch (IOException e) {
      throw unexpected(e);
    }
    return SealedBlock.seal(token, nowMillis, rows, rawBytes, compressed.toByteArray());
  }

  private static UncheckedIOException unexpected(IOException e) {
    return new UncheckedIOException("a write to memory failed", e);
  }
}
