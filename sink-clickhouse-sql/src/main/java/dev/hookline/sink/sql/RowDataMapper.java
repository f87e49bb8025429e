package dev.hookline.sink.sql;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.InvalidRowException;
import dev.hookline.sink.clickhouse.RowMapper;
import dev.hookline.sink.clickhouse.RowWriter;
import dev.hookline.sink.clickhouse.TableSchema;
import java.time.ZoneId;
import java.util.function.UnaryOperator;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.RowData.FieldGetter;
import org.apache.flink.table.types.logical.RowType;

/** Writes the fields of a Flink row into the columns of the same names. */
final class RowDataMapper implements RowMapper<RowData> {
  private static final long serialVersionUID = 1L;

  private record Field(Column column, FieldGetter getter, UnaryOperator<Object> converter) {}

  private final RowType type;
  private final TableSchema schema;
  private final ZoneId serverZone;
  private transient Field[] fields;

  RowDataMapper(RowType type, TableSchema schema, ZoneId serverZone) {
    this.type = type;
    this.schema = schema;
    this.serverZone = serverZone;
  }

  TableSchema schema() {
    return schema;
  }

  @Override
  public void map(RowData row, RowWriter out) {
    if (fields == null) {
      fields = schema.columns().stream().map(this::field).toArray(Field[]::new);
    }
    for (Field field : fields) {
      Column column = field.column();
      Object value = field.getter().getFieldOrNull(row);
      try {
        out.value(column.name(), value == null ? null : field.converter().apply(value));
      } catch (IllegalArgumentException e) {
        throw new InvalidRowException(column.name(), column.type(), value, e.getMessage(), row);
      }
    }
  }

  private Field field(Column column) {
    int index = type.getFieldIndex(column.name());
    return new Field(
        column,
        ValueConverters.getter(type, index),
        new ValueConverters(serverZone).of(type.getTypeAt(index), column.type()));
  }
}
