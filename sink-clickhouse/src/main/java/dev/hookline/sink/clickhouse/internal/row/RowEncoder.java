package dev.hookline.sink.clickhouse.internal.row;

import com.clickhouse.client.api.data_formats.RowBinaryFormatSerializer;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.InvalidRowException;
import dev.hookline.sink.clickhouse.RowMapper;
import dev.hookline.sink.clickhouse.RowWriter;
import dev.hookline.sink.clickhouse.TableSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Encodes values as rows in RowBinary. Not thread-safe.
 *
 * @param <T> the stream's type
 */
public final class RowEncoder<T> {
  private final List<Column> columns;
  private final ValueCodec[] codecs;
  private final int[] offsets;
  private final RowMapper<T> mapper;
  private final RowBuffer buffer = new RowBuffer();
  private final RowBinaryFormatSerializer out = new RowBinaryFormatSerializer(buffer);
  private final Writer writer = new Writer();
  private T currentValue;
  private int nextColumn;
  private boolean hasOffsets;

  /** Creates an encoder for a schema. */
  public RowEncoder(TableSchema schema, RowMapper<T> mapper) {
    this.columns = schema.columns();
    this.codecs =
        columns.stream()
            .map(column -> CodecResolver.codec(column.type(), buffer))
            .toArray(ValueCodec[]::new);
    this.offsets = new int[codecs.length];
    this.mapper = mapper;
  }

  /**
   * Encodes a value, in a buffer that the next call reuses.
   *
   * @throws InvalidRowException if a column cannot hold its value
   * @throws IllegalStateException if the mapper does not set every column once and in order
   */
  public RowBuffer encode(T value) {
    buffer.clear();
    nextColumn = 0;
    hasOffsets = true;
    currentValue = value;
    try {
      mapper.map(value, writer);
    } finally {
      currentValue = null;
    }
    if (nextColumn != codecs.length) {
      throw new IllegalStateException(
          "the row mapper set %d of %d columns: '%s' is missing"
              .formatted(nextColumn, codecs.length, columns.get(nextColumn).name()));
    }
    return buffer;
  }

  /** Returns what an error message shows for a value. */
  public Object describe(T value) {
    return mapper.describe(value);
  }

  /** Returns a copy of one column of the last row. */
  public ByteBuffer column(int index) {
    if (!hasOffsets) {
      throw new IllegalStateException(
          "the sink cannot compute the partition or shard of an encodedRow: use partitionedBy(…), and rand() as the sharding key");
    }
    int end = index + 1 < offsets.length ? offsets[index + 1] : buffer.size();
    return ByteBuffer.wrap(Arrays.copyOfRange(buffer.array(), offsets[index], end))
        .order(ByteOrder.LITTLE_ENDIAN);
  }

  private ValueCodec nextCodec(String column) {
    if (nextColumn >= codecs.length) {
      throw new IllegalStateException(
          "the row mapper set column '" + column + "' after the last one of the schema");
    }
    String expected = columns.get(nextColumn).name();
    if (!expected.equals(column)) {
      throw new IllegalStateException(
          "the row mapper set column '" + column + "' instead of '" + expected + "'");
    }
    offsets[nextColumn] = buffer.size();
    return codecs[nextColumn++];
  }

  private InvalidRowException invalid(Object value, InvalidValueException failure) {
    Column column = columns.get(nextColumn - 1);
    return new InvalidRowException(
        column.name(), column.type(), value, failure.getMessage(), describe(currentValue));
  }

  private static UncheckedIOException unexpected(IOException e) {
    return new UncheckedIOException("a write to memory failed", e);
  }

  /** The row that the mapper fills. */
  private final class Writer implements RowWriter {
    @Override
    public void encodedRow(byte[] row) {
      if (nextColumn != 0) {
        throw new IllegalStateException("the row mapper set a column before an encoded row");
      }
      buffer.write(row, 0, row.length);
      nextColumn = codecs.length;
      hasOffsets = false;
    }

    @Override
    public RowWriter string(String column, String value) {
      return value(column, value);
    }

    @Override
    public RowWriter integer(String column, long value) {
      ValueCodec codec = nextCodec(column);
      try {
        codec.writeLong(out, value);
      } catch (InvalidValueException e) {
        throw invalid(value, e);
      } catch (IOException e) {
        throw unexpected(e);
      }
      return this;
    }

    @Override
    public RowWriter float64(String column, double value) {
      ValueCodec codec = nextCodec(column);
      try {
        codec.writeDouble(out, value);
      } catch (InvalidValueException e) {
        throw invalid(value, e);
      } catch (IOException e) {
        throw unexpected(e);
      }
      return this;
    }

    @Override
    public RowWriter float32(String column, float value) {
      return float64(column, value);
    }

    @Override
    public RowWriter decimal(String column, BigDecimal value) {
      return value(column, value);
    }

    @Override
    public RowWriter address(String column, InetAddress value) {
      return value(column, value);
    }

    @Override
    public RowWriter tuple(String column, List<?> value) {
      return value(column, value);
    }

    @Override
    public RowWriter bool(String column, boolean value) {
      return value(column, value);
    }

    @Override
    public RowWriter timestampMillis(String column, long epochMillis) {
      ValueCodec codec = nextCodec(column);
      try {
        codec.writeEpochMillis(out, epochMillis);
      } catch (InvalidValueException e) {
        throw invalid(epochMillis, e);
      } catch (IOException e) {
        throw unexpected(e);
      }
      return this;
    }

    @Override
    public RowWriter uuid(String column, UUID value) {
      return value(column, value);
    }

    @Override
    public RowWriter timestamp(String column, Instant value) {
      return value(column, value);
    }

    @Override
    public RowWriter date(String column, LocalDate value) {
      return value(column, value);
    }

    @Override
    public RowWriter map(String column, Map<?, ?> value) {
      return value(column, value);
    }

    @Override
    public RowWriter array(String column, Collection<?> value) {
      return value(column, value);
    }

    @Override
    public RowWriter value(String column, Object value) {
      ValueCodec codec = nextCodec(column);
      try {
        codec.write(out, value);
      } catch (InvalidValueException e) {
        throw invalid(value, e);
      } catch (IOException e) {
        throw unexpected(e);
      }
      return this;
    }
  }
}
