package dev.hookline.sink.sql;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.RowMapper;
import dev.hookline.sink.clickhouse.RowWriter;
import java.util.List;
import org.apache.flink.table.data.RowData;
import org.jspecify.annotations.Nullable;

/**
 * Writes the changes of a table with a primary key. Many sources send a delete with nulls or empty
 * values outside its key, so there a value that does not fit is replaced with the default of the
 * column's type. {@link MovedRowDeleter} has already ensured that the row's position is right.
 */
final class ChangeMapper implements RowMapper<RowData> {
  private static final long serialVersionUID = 1L;

  private record Field(String name, RowDataMapper mapper, @Nullable Object typeDefault) {}

  private final RowDataMapper row;

  @SuppressWarnings("serial") // the result of List.copyOf is serializable
  private final List<String> primaryKey;

  private final DeleteRequirement requirement;
  private transient @Nullable List<Field> fields;

  ChangeMapper(RowDataMapper row, List<String> primaryKey, DeleteRequirement requirement) {
    this.row = row;
    this.primaryKey = List.copyOf(primaryKey);
    this.requirement = requirement;
  }

  @Override
  public void map(RowData change, RowWriter out) {
    if (!RowVersionAppender.isRetraction(change)) {
      row.map(change, out);
      return;
    }
    requirement.validate(change);
    for (Field field : fields()) {
      RowDataMapper column = field.mapper();
      if (primaryKey.contains(field.name()) || (!column.isNull(change) && column.accepts(change))) {
        column.map(change, out);
      } else {
        out.value(field.name(), field.typeDefault());
      }
    }
  }

  @Override
  public Object describe(RowData change) {
    return row.describe(change);
  }

  private List<Field> fields() {
    if (fields == null) {
      fields = row.schema().columns().stream().map(this::field).toList();
    }
    return fields;
  }

  private Field field(Column column) {
    return new Field(column.name(), row.forColumn(column), TypeDefaults.of(column.type()));
  }
}
