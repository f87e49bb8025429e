package dev.hookline.sink.clickhouse.internal.block;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.StreamingXXHash32;
import net.jpountz.xxhash.XXHashFactory;
import org.slf4j.LoggerFactory;

/**
 * Builds an LZ4 frame, using memory in proportion to its content. {@code LZ4FrameOutputStream}
 * allocates 512 KB for each frame, which is too much for thousands of open blocks.
 */
final class Lz4Frame {
  /** The maximum size of a chunk, which the LZ4 specification calls a block. */
  private static final int MAX_CHUNK_BYTES = 256 << 10;

  private static final int MAGIC = 0x184D2204;

  /** Version 1, independent chunks, a checksum of the content; chunks of up to 256 KB. */
  private static final byte[] DESCRIPTOR = {0x64, 0x50};

  private static final int NOT_COMPRESSED = 0x8000_0000;
  private static final int END_MARK = 0;
  private static final byte[] EMPTY = {};
  private static final LZ4Compressor COMPRESSOR = compressor();

  /** The Java implementation, because each native hash would allocate memory outside the heap. */
  private static final XXHashFactory HASHES = XXHashFactory.fastestJavaInstance();

  /**
   * The frame so far, in arrays without spare capacity. A single growing array would need twice the
   * memory.
   */
  private final List<byte[]> pieces = new ArrayList<>();

  private final StreamingXXHash32 checksum = HASHES.newStreamingHash32(0);
  private byte[] buffer = EMPTY;
  private int buffered;
  private int frameBytes;

  Lz4Frame() {
    byte headerChecksum = (byte) (HASHES.hash32().hash(DESCRIPTOR, 0, DESCRIPTOR.length, 0) >> 8);
    append(
        piece(Integer.BYTES + DESCRIPTOR.length + 1)
            .putInt(MAGIC)
            .put(DESCRIPTOR)
            .put(headerChecksum));
  }

  private static LZ4Compressor compressor() {
    // In a job's class loader, lz4-java uses its native code only if it is loaded explicitly.
    try {
      return LZ4Factory.nativeInstance().fastCompressor();
    } catch (AssertionError | LinkageError e) {
      LoggerFactory.getLogger(Lz4Frame.class)
          .info("No native LZ4; using the slower Java code: {}", e.toString());
      return LZ4Factory.fastestJavaInstance().fastCompressor();
    }
  }

  /** Appends the first {@code length} bytes. */
  void write(byte[] bytes, int length) {
    int from = 0;
    while (from < length) {
      int count = Math.min(length - from, MAX_CHUNK_BYTES - buffered);
      if (buffered + count > buffer.length) {
        int needed = buffered + count;
        buffer = Arrays.copyOf(buffer, Math.min(MAX_CHUNK_BYTES, needed + needed / 2));
      }
      System.arraycopy(bytes, from, buffer, buffered, count);
      buffered += count;
      from += count;
      if (buffered == MAX_CHUNK_BYTES) {
        compress();
      }
    }
  }

  /** The size of the frame so far, without the buffered bytes. */
  int compressedBytes() {
    return frameBytes;
  }

  /** The capacity of the buffer for bytes that are not compressed yet. */
  int bufferBytes() {
    return buffer.length;
  }

  /** Compresses the buffered bytes and frees the buffer. */
  void releaseBuffer() {
    compress();
    buffer = EMPTY;
  }

  /** Ends the frame and returns it. */
  byte[] finish() {
    releaseBuffer();
    append(piece(2 * Integer.BYTES).putInt(END_MARK).putInt(checksum.getValue()));
    ByteBuffer frame = ByteBuffer.allocate(frameBytes);
    pieces.forEach(frame::put);
    return frame.array();
  }

  private void compress() {
    if (buffered == 0) {
      return;
    }
    checksum.update(buffer, 0, buffered);
    byte[] chunk = new byte[COMPRESSOR.maxCompressedLength(buffered)];
    int length = COMPRESSOR.compress(buffer, 0, buffered, chunk, 0);
    if (length < buffered) {
      append(piece(Integer.BYTES + length).putInt(length).put(chunk, 0, length));
    } else {
      append(
          piece(Integer.BYTES + buffered)
              .putInt(buffered | NOT_COMPRESSED)
              .put(buffer, 0, buffered));
    }
    buffered = 0;
  }

  private static ByteBuffer piece(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  @SuppressWarnings(
      "ByteBufferBackingArray") // piece(int) allocates each buffer, so its offset is 0
  private void append(ByteBuffer piece) {
    pieces.add(piece.array());
    frameBytes = Math.addExact(frameBytes, piece.capacity());
  }
}
