package dev.hookline.schema.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads and writes the few types of ClickHouse's format RowBinary that objects and events have. */
public final class RowBinary {

  private record Layout(Constructor<?> constructor, List<Class<?>> types, List<Boolean> nullable) {}

  private static final ClassValue<Layout> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> record) {
          List<Class<?>> types = new ArrayList<>();
          List<Boolean> nullable = new ArrayList<>();
          for (RecordComponent component : record.getRecordComponents()) {
            types.add(component.getType());
            nullable.add(component.getAnnotatedType().isAnnotationPresent(Nullable.class));
          }
          try {
            return new Layout(
                record.getConstructor(types.toArray(Class<?>[]::new)), types, nullable);
          } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(record + " is not a public record", e);
          }
        }
      };

  private RowBinary() {}

  /** Writes a String, UInt64, Bool, DateTime64(3) or Array. */
  public static void write(Object value, ByteArrayOutputStream out) {
    switch (value) {
      case String text -> {
        byte[] utf8 = text.getBytes(UTF_8);
        writeLength(utf8.length, out);
        out.writeBytes(utf8);
      }
      // One call, because each takes the stream's lock.
      case Long number ->
          out.writeBytes(
              ByteBuffer.allocate(Long.BYTES).putLong(Long.reverseBytes(number)).array());
      case Boolean flag -> out.write(flag ? 1 : 0);
      case Instant time -> write(time.toEpochMilli(), out);
      case List<?> list -> {
        writeLength(list.size(), out);
        list.forEach(element -> write(element, out));
      }
      default -> throw new IllegalArgumentException("no ClickHouse type for " + value.getClass());
    }
  }

  private static void writeLength(int length, ByteArrayOutputStream out) {
    int rest = length;
    for (; rest >= 0x80; rest >>>= 7) {
      out.write(rest | 0x80);
    }
    out.write(rest);
  }

  /**
   * Reads a record from the columns of its components. Nested records are flattened.
   *
   * @throws java.io.EOFException if the input ends within the row
   */
  public static <T> T read(Class<T> record, DataInputStream in) throws IOException {
    return read(record, in, UnaryOperator.identity());
  }

  /** Reads a record, and lets {@code intern} replace each of its values by an equal one. */
  public static <T> T read(Class<T> record, DataInputStream in, UnaryOperator<Object> intern)
      throws IOException {
    Layout layout = LAYOUTS.get(record);
    @Nullable Object[] values = new Object[layout.types().size()];
    for (int i = 0; i < values.length; i++) {
      boolean isNull = layout.nullable().get(i) && in.readBoolean();
      values[i] = isNull ? null : intern.apply(readValue(layout.types().get(i), in, intern));
    }
    try {
      return record.cast(layout.constructor().newInstance(values));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot make a " + record.getSimpleName() + " of a row", e);
    }
  }

  private static Object readValue(Class<?> type, DataInputStream in, UnaryOperator<Object> intern)
      throws IOException {
    if (type == String.class) {
      return readString(in);
    } else if (type == long.class || type == Long.class) {
      return readLong(in);
    } else if (type == boolean.class) {
      return in.readBoolean();
    } else if (type == Instant.class) {
      return Instant.ofEpochMilli(readLong(in));
    } else if (type == List.class) {
      String[] texts = new String[readLength(in)];
      for (int i = 0; i < texts.length; i++) {
        texts[i] = (String) intern.apply(readString(in));
      }
      return List.of(texts);
    }
    return read(type, in, intern);
  }

  /** Reads a 64-bit integer. */
  public static long readLong(DataInputStream in) throws IOException {
    return Long.reverseBytes(in.readLong());
  }

  /** Reads a String. */
  public static String readString(DataInputStream in) throws IOException {
    return new String(readBytes(in), UTF_8);
  }

  /** Reads a String that need not be UTF-8. */
  public static byte[] readBytes(DataInputStream in) throws IOException {
    byte[] bytes = new byte[readLength(in)];
    in.readFully(bytes);
    return bytes;
  }

  /** Reads the length of a String or an Array. */
  public static int readLength(DataInputStream in) throws IOException {
    int length = 0;
    for (int shift = 0, next = 0x80; next >= 0x80; shift += 7) {
      next = in.readUnsignedByte();
      length |= (next & 0x7F) << shift;
    }
    return length;
  }
}
