package dev.hookline.schema.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** Reads and writes the few types of ClickHouse's format RowBinary that objects and events have. */
public final class RowBinary {

  private RowBinary() {}

  /** Writes a String, UInt64, Bool, DateTime64(3) or Array. */
  public static void write(Object value, ByteArrayOutputStream out) {
    if (value instanceof String text) {
      byte[] utf8 = text.getBytes(UTF_8);
      writeLength(utf8.length, out);
      out.writeBytes(utf8);
    } else if (value instanceof Long number) {
      for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
        out.write((int) (number >>> shift));
      }
    } else if (value instanceof Boolean flag) {
      out.write(flag ? 1 : 0);
    } else if (value instanceof Instant time) {
      write(time.toEpochMilli(), out);
    } else if (value instanceof List<?> list) {
      writeLength(list.size(), out);
      list.forEach(element -> write(element, out));
    } else {
      throw new IllegalArgumentException("no ClickHouse type for " + value.getClass());
    }
  }

  private static void writeLength(int length, ByteArrayOutputStream out) {
    int rest = length;
    for (; rest >= 0x80; rest >>>= 7) {
      out.write(rest | 0x80);
    }
    out.write(rest);
  }

  static long readLong(DataInputStream in) throws IOException {
    return Long.reverseBytes(in.readLong());
  }

  static String readString(DataInputStream in) throws IOException {
    return new String(readBytes(in), UTF_8);
  }

  static byte[] readBytes(DataInputStream in) throws IOException {
    int length = 0;
    for (int shift = 0, next = 0x80; next >= 0x80; shift += 7) {
      next = in.readUnsignedByte();
      length |= (next & 0x7F) << shift;
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }
}
