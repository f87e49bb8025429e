package dev.hookline.sink.clickhouse.internal.settings;

import dev.hookline.sink.clickhouse.TableSchema;
import java.io.Serializable;
import java.util.Objects;
import java.util.Set;

/**
 * The table that the sink writes.
 *
 * @param schema the columns that the sink writes
 * @param partitionExpression the table's PARTITION BY; empty if it has none, null to read it from
 *     the table
 * @param strictViews the views in {@code database} that must pass validation; null for all views
 */
public record TargetTable(
    String database,
    String table,
    TableSchema schema,
    String partitionExpression,
    Set<String> strictViews)
    implements Serializable {

  /** Rejects a missing value and a name that cannot be quoted. */
  public TargetTable {
    requireName("database", database);
    requireName("table", table);
    Objects.requireNonNull(schema, "schema is missing: the columns to write");
  }

  /**
   * Returns the table name and a column list for an INSERT. The list names {@code ingest_block},
   * which would otherwise be omitted if it is MATERIALIZED.
   */
  public String quotedWithColumns() {
    return quoted() + " (* EXCEPT (ingest_block), ingest_block)";
  }

  /** Returns a copy that refers to another table, such as the local table of a shard. */
  public TargetTable inTable(String database, String table) {
    return new TargetTable(database, table, schema, partitionExpression, strictViews);
  }

  private static void requireName(String what, String value) {
    Objects.requireNonNull(value, what + " is missing");
    if (value.isBlank() || value.indexOf('`') >= 0 || value.indexOf('\\') >= 0) {
      throw new IllegalArgumentException(
          what + " '" + value + "' must not be blank or contain a backquote or backslash");
    }
  }

  /** The full name, quoted for a statement. */
  public String quoted() {
    return "`" + database + "`.`" + table + "`";
  }

  @Override
  public String toString() {
    return database + "." + table;
  }
}
