package dev.hookline.sink.sql;

import java.io.Serializable;
import java.util.List;
import org.apache.flink.table.data.RowData;
import org.apache.flink.types.RowKind;

/**
 * The columns whose values a delete must carry in addition to its primary key.
 *
 * @param columns a mapper for each of them
 * @param valueFields the indexes of the fields that are all null if a delete has only its key
 * @param reason why they are needed, and how to do without them
 */
record DeleteRequirement(
    RowDataMapper primaryKey, List<RowDataMapper> columns, List<Integer> valueFields, String reason)
    implements Serializable {

  /**
   * Validates a delete. A null in a Nullable column counts as a value, unless the delete has no
   * other value either.
   *
   * @throws IncompleteDeleteException if it lacks one of the columns
   */
  void validate(RowData delete) {
    for (RowDataMapper column : columns) {
      if ((column.isNull(delete) && hasOnlyKey(delete)) || !column.accepts(delete)) {
        throw new IncompleteDeleteException(
            ("the delete of %s has no valid value for column '%s', %s."
                    + " Otherwise, make the source send the whole row with a delete, as PostgreSQL does with REPLICA IDENTITY FULL."
                    + " To drop such deletes, for example because the source repeats them, set '%s' = 'true'")
                .formatted(
                    primaryKey.describe(delete),
                    column.schema().columns().get(0).name(),
                    reason,
                    ConnectorOptions.SKIP_INVALID_ROWS.key()));
      }
    }
  }

  private boolean hasOnlyKey(RowData delete) {
    return delete.getRowKind() == RowKind.DELETE && valueFields.stream().allMatch(delete::isNullAt);
  }
}
