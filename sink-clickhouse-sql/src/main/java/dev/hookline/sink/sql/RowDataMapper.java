package dev.hookline.sink.sql;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.InvalidRowException;
import dev.hookline.sink.clickhouse.RowMapper;
import dev.hookline.sink.clickhouse.RowWriter;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.RowData.FieldGetter;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** Writes the fields of a Flink row into the columns of the same names. */
final class RowDataMapper implements RowMapper<RowData> {
  private static final long serialVersionUID = 1L;

  private record Field(Column column, FieldGetter getter, UnaryOperator<Object> converter) {}

  private final RowType type;
  private final TableSchema schema;
  private final ZoneId serverZone;
  private transient Field[] fields;
  private transient @Nullable RowEncoder<RowData> encoder;

  RowDataMapper(RowType type, TableSchema schema, ZoneId serverZone) {
    this.type = type;
    this.schema = schema;
    this.serverZone = serverZone;
  }

  TableSchema schema() {
    return schema;
  }

  /** Returns a mapper that writes only one column of the same rows. */
  RowDataMapper forColumn(Column column) {
    return new RowDataMapper(type, TableSchema.of(column), serverZone);
  }

  /** Whether the row has null for all columns of this mapper. */
  boolean isNull(RowData row) {
    return Arrays.stream(fields()).allMatch(field -> field.getter().getFieldOrNull(row) == null);
  }

  /** Whether the columns of this mapper can hold the row's values. */
  boolean accepts(RowData row) {
    if (encoder == null) {
      encoder = new RowEncoder<>(schema, this);
    }
    try {
      encoder.encode(row);
      return true;
    } catch (InvalidRowException e) {
      return false;
    }
  }

  @Override
  public void map(RowData row, RowWriter out) {
    for (Field field : fields()) {
      Column column = field.column();
      Object value = field.getter().getFieldOrNull(row);
      try {
        out.value(column.name(), value == null ? null : field.converter().apply(value));
      } catch (IllegalArgumentException e) {
        throw new InvalidRowException(
            column.name(), column.type(), readable(field, value), e.getMessage(), describe(row));
      }
    }
  }

  /**
   * Returns the values by column name, because Flink's binary rows have no readable {@code
   * toString}.
   */
  @Override
  public Object describe(RowData row) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (Field field : fields()) {
      values.put(field.column().name(), readable(field, field.getter().getFieldOrNull(row)));
    }
    return values;
  }

  private static Object readable(Field field, Object value) {
    try {
      return value == null ? null : field.converter().apply(value);
    } catch (IllegalArgumentException e) {
      return value instanceof StringData || value instanceof TimestampData
          ? value.toString()
          : "a value with an invalid element";
    }
  }

  private Field[] fields() {
    if (fields == null) {
      fields = schema.columns().stream().map(this::field).toArray(Field[]::new);
    }
    return fields;
  }

  private Field field(Column column) {
    int index = type.getFieldIndex(column.name());
    return new Field(
        column,
        ValueConverters.getter(type, index),
        new ValueConverters(serverZone).of(type.getTypeAt(index), column.type()));
  }
}
