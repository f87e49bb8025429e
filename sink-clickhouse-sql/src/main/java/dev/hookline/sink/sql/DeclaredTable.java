package dev.hookline.sink.sql;

import static java.util.stream.Collectors.joining;
import static org.apache.flink.table.types.logical.utils.LogicalTypeChecks.getPrecision;
import static org.apache.flink.table.types.logical.utils.LogicalTypeChecks.getScale;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.client.SqlText;
import java.util.List;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.catalog.ResolvedSchema;
import org.apache.flink.table.catalog.UniqueConstraint;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.RowType.RowField;

/**
 * The table as declared in Flink's CREATE TABLE.
 *
 * @param primaryKey the names of the primary key's columns; empty if rows are appended
 */
record DeclaredTable(RowType type, List<String> primaryKey) {
  static DeclaredTable of(ResolvedSchema schema) {
    return new DeclaredTable(
        (RowType) schema.toPhysicalRowDataType().getLogicalType(),
        schema.getPrimaryKey().map(UniqueConstraint::getColumns).orElse(List.of()));
  }

  boolean hasPrimaryKey() {
    return !primaryKey.isEmpty();
  }

  /** Returns ClickHouse columns that hold all values of this table's columns. */
  TableSchema suggestedSchema() {
    return new TableSchema(type.getFields().stream().map(DeclaredTable::suggestedColumn).toList());
  }

  /** Returns the statement that creates a suitable ClickHouse table. */
  String createStatement(String table) {
    String columns =
        suggestedSchema().columns().stream()
            .map(column -> SqlText.identifier(column.name()) + " " + column.type())
            .collect(joining(", "));
    return ("CREATE TABLE %s (%s%s, ingest_block UUID, INDEX by_block ingest_block TYPE bloom_filter(0.001))"
            + " ENGINE = %s ORDER BY (%s) SETTINGS non_replicated_deduplication_window = 10000")
        .formatted(
            table,
            columns,
            hasPrimaryKey() ? ", _version UInt64, _is_deleted UInt8" : "",
            hasPrimaryKey() ? "ReplacingMergeTree(_version, _is_deleted)" : "MergeTree",
            primaryKey.stream().map(SqlText::identifier).collect(joining(", ")));
  }

  static Column suggestedColumn(RowField field) {
    try {
      return Column.of(field.getName(), suggestedType(field.getType()));
    } catch (UnsupportedOperationException e) {
      throw new ValidationException(
          "column '%s' is %s, which the connector cannot write: declare it as STRING, and CAST it in the query"
              .formatted(field.getName(), field.getType()));
    }
  }

  private static String suggestedType(LogicalType type) {
    List<LogicalType> children = type.getChildren();
    return switch (type.getTypeRoot()) {
      case ARRAY -> "Array(" + suggestedType(children.get(0)) + ")";
      case MAP ->
          "Map(%s, %s)"
              .formatted(
                  suggestedType(children.get(0).copy(false)), suggestedType(children.get(1)));
      case ROW ->
          ((RowType) type)
              .getFields().stream()
                  .map(
                      field ->
                          SqlText.identifier(field.getName())
                              + " "
                              + suggestedType(field.getType()))
                  .collect(joining(", ", "Tuple(", ")"));
      default -> type.isNullable() ? "Nullable(" + scalarType(type) + ")" : scalarType(type);
    };
  }

  private static String scalarType(LogicalType type) {
    return switch (type.getTypeRoot()) {
      case BOOLEAN -> "Bool";
      case TINYINT -> "Int8";
      case SMALLINT -> "Int16";
      case INTEGER -> "Int32";
      case BIGINT -> "Int64";
      case FLOAT -> "Float32";
      case DOUBLE -> "Float64";
      case DECIMAL -> "Decimal(%s, %s)".formatted(getPrecision(type), getScale(type));
      case CHAR, VARCHAR, BINARY, VARBINARY -> "String";
      case DATE -> "Date32";
      case TIME_WITHOUT_TIME_ZONE -> "Time64(3)";
      case TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE ->
          "DateTime64(" + getPrecision(type) + ", 'UTC')";
      default -> throw new UnsupportedOperationException();
    };
  }
}
