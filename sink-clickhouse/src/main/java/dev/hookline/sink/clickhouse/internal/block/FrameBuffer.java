package dev.hookline.sink.clickhouse.internal.block;

import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A buffer that grows in chunks, so that its bytes are copied only once, when they are read. */
final class FrameBuffer extends OutputStream {
  private static final int INITIAL_CHUNK_BYTES = 64;
  private static final int MAX_CHUNK_BYTES = 512 << 10;

  private final List<byte[]> fullChunks = new ArrayList<>();
  private byte[] chunk = new byte[INITIAL_CHUNK_BYTES];
  private int used;
  private int size;

  int size() {
    return size;
  }

  @Override
  public void write(int b) {
    if (used == chunk.length) {
      nextChunk();
    }
    chunk[used++] = (byte) b;
    size = Math.addExact(size, 1);
  }

  @Override
  public void write(byte[] source, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, source.length);
    int from = offset;
    int remaining = length;
    while (remaining > 0) {
      if (used == chunk.length) {
        nextChunk();
      }
      int count = Math.min(remaining, chunk.length - used);
      System.arraycopy(source, from, chunk, used, count);
      used += count;
      from += count;
      remaining -= count;
    }
    size = Math.addExact(size, length);
  }

  private void nextChunk() {
    fullChunks.add(chunk);
    chunk = new byte[Math.min(MAX_CHUNK_BYTES, 2 * chunk.length)];
    used = 0;
  }

  byte[] toByteArray() {
    byte[] all = new byte[size];
    int position = 0;
    for (byte[] fullChunk : fullChunks) {
      System.arraycopy(fullChunk, 0, all, position, fullChunk.length);
      position += fullChunk.length;
    }
    System.arraycopy(chunk, 0, all, position, used);
    return all;
  }
}
