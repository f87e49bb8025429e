package dev.hookline.sink.clickhouse.internal.row;

import com.clickhouse.client.api.data_formats.RowBinaryFormatSerializer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Codecs of types that contain other types. */
final class CompositeCodecs {
  private CompositeCodecs() {}

  /** Writes a flag for null, then the value. */
  record NullableCodec(ValueCodec inner) implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      if (value == null) {
        out.writeNull();
      } else {
        out.writeNotNull();
        inner.write(out, value);
      }
    }

    @Override
    public void writeLong(RowBinaryFormatSerializer out, long value) throws IOException {
      out.writeNotNull();
      inner.writeLong(out, value);
    }

    @Override
    public void writeDouble(RowBinaryFormatSerializer out, double value) throws IOException {
      out.writeNotNull();
      inner.writeDouble(out, value);
    }

    @Override
    public void writeEpochMillis(RowBinaryFormatSerializer out, long value) throws IOException {
      out.writeNotNull();
      inner.writeEpochMillis(out, value);
    }
  }

  /** Writes the number of elements, then the elements. */
  record ArrayCodec(ValueCodec elementCodec, OutputStream row) implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      if (!(value instanceof Collection<?> elements)) {
        throw InvalidValueException.wrongType("collections", value);
      }
      RowBinaryFormatSerializer.writeSize(row, elements.size());
      for (Object element : elements) {
        elementCodec.write(out, element);
      }
    }
  }

  /** Writes the number of entries, then keys and values in turn. */
  record MapCodec(ValueCodec keyCodec, ValueCodec valueCodec, OutputStream row)
      implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      if (!(value instanceof Map<?, ?> map)) {
        throw InvalidValueException.wrongType("maps", value);
      }
      RowBinaryFormatSerializer.writeSize(row, map.size());
      if (map.isEmpty()) {
        return; // avoids allocating an iterator
      }
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        keyCodec.write(out, entry.getKey());
        valueCodec.write(out, entry.getValue());
      }
    }
  }

  /** Writes the elements, without a length prefix. */
  record TupleCodec(List<ValueCodec> elements) implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      if (!(value instanceof List<?> values)) {
        throw InvalidValueException.wrongType("lists with a value for each element", value);
      }
      if (values.size() != elements.size()) {
        throw new InvalidValueException(
            "it has " + values.size() + " elements instead of " + elements.size());
      }
      for (int i = 0; i < elements.size(); i++) {
        elements.get(i).write(out, values.get(i));
      }
    }
  }
}
