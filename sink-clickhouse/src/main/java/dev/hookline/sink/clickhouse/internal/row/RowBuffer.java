package dev.hookline.sink.clickhouse.internal.row;

import java.io.OutputStream;
import java.util.Arrays;
import java.util.Objects;

/** The bytes of one row. The buffer is reused for the next row. */
public final class RowBuffer extends OutputStream {
  /** After a larger row the buffer shrinks to this size. */
  private static final int MAX_RETAINED_BYTES = 1 << 20;

  /** The maximum length of a string whose length prefix is one byte. */
  private static final int MAX_SHORT_STRING = 127;

  private static final long SPARE_BYTES = 4096;

  private byte[] bytes = new byte[4096];
  private int size;

  /** The row is the first {@link #size()} bytes of this array. */
  public byte[] array() {
    return bytes;
  }

  /** The size of the row in bytes. */
  public int size() {
    return size;
  }

  /** Discards the row, and frees the memory of a large one. */
  public void clear() {
    size = 0;
    if (bytes.length > MAX_RETAINED_BYTES) {
      bytes = new byte[MAX_RETAINED_BYTES];
    }
  }

  @Override
  public void write(int b) {
    ensureCapacity(1);
    bytes[size++] = (byte) b;
  }

  @Override
  public void write(byte[] source, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, source.length);
    ensureCapacity(length);
    System.arraycopy(source, offset, bytes, size, length);
    size += length;
  }

  /** Writes the lowest {@code width} bytes of a number in little-endian order. */
  void writeLittleEndian(long value, int width) {
    ensureCapacity(width);
    for (int i = 0; i < width; i++) {
      bytes[size + i] = (byte) (value >>> (8 * i));
    }
    size += width;
  }

  /**
   * Writes a short ASCII string without a temporary array.
   *
   * @return false, with nothing written, if the string is long or not ASCII
   */
  boolean writeShortAscii(String text) {
    int length = text.length();
    if (length > MAX_SHORT_STRING) {
      return false;
    }
    ensureCapacity(1 + length);
    int at = size + 1;
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      if (c > 0x7F) {
        return false;
      }
      bytes[at + i] = (byte) c;
    }
    bytes[size] = (byte) length;
    size = at + length;
    return true;
  }

  private void ensureCapacity(int additionalBytes) {
    int needed = Math.addExact(size, additionalBytes);
    if (needed > bytes.length) {
      // The spare bytes keep the columns after one large value from doubling the buffer.
      long capacity = Math.max(needed + SPARE_BYTES, 2L * bytes.length);
      bytes = Arrays.copyOf(bytes, Math.max(needed, (int) Math.min(capacity, 1 << 30)));
    }
  }
}
