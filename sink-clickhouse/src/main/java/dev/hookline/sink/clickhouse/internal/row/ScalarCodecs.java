package dev.hookline.sink.clickhouse.internal.row;

import com.clickhouse.client.api.data_formats.RowBinaryFormatSerializer;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;

/** Codecs of Bool, UUID and enums. */
final class ScalarCodecs {
  private ScalarCodecs() {}

  static final class BoolCodec implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      if (value instanceof Boolean bool) {
        out.writeBool(bool);
      } else {
        throw InvalidValueException.wrongType("true or false", value);
      }
    }
  }

  static final class UuidCodec implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      if (value instanceof UUID uuid) {
        out.writeUUID(uuid.getLeastSignificantBits(), uuid.getMostSignificantBits());
      } else {
        throw InvalidValueException.wrongType("UUIDs", value);
      }
    }
  }

  /** Writes the number of an enum's value, in 16 bits if {@code wide} and otherwise in 8. */
  record EnumCodec(Map<String, Integer> numbers, boolean wide) implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      String name;
      if (value instanceof String text) {
        name = text;
      } else if (value instanceof Enum<?> constant) {
        name = constant.name();
      } else {
        throw InvalidValueException.wrongType("the names of its values", value);
      }
      Integer number = numbers.get(name);
      if (number == null) {
        throw new InvalidValueException("its values are " + numbers.keySet());
      }
      if (wide) {
        out.writeEnum16(number.shortValue());
      } else {
        out.writeEnum8(number.byteValue());
      }
    }
  }
}
