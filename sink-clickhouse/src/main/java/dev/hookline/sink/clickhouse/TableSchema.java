package dev.hookline.sink.clickhouse;

import java.io.Serializable;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The columns that the sink writes, in the order in which the {@link RowMapper} sets them. The sink
 * adds {@value #INGEST_BLOCK} itself. Other columns of the table get their defaults.
 *
 * @param columns at least one, with unique names
 */
public record TableSchema(List<Column> columns) implements Serializable {

  /** The UUID column that holds the id of a row's block. */
  public static final String INGEST_BLOCK = "ingest_block";

  /** Rejects an empty list, a duplicate name, and a column named {@value #INGEST_BLOCK}. */
  public TableSchema {
    columns = List.copyOf(columns);
    if (columns.isEmpty()) {
      throw new IllegalArgumentException("a table schema needs at least one column");
    }
    Set<String> seen = new HashSet<>();
    for (Column column : columns) {
      if (column.name().equals(INGEST_BLOCK)) {
        throw new IllegalArgumentException(
            "column '" + INGEST_BLOCK + "' is written by the sink: remove it from the schema");
      }
      if (!seen.add(column.name())) {
        throw new IllegalArgumentException("column '" + column.name() + "' is declared twice");
      }
    }
  }

  /** Creates a schema with these columns. */
  public static TableSchema of(Column... columns) {
    return new TableSchema(Arrays.asList(columns));
  }
}
