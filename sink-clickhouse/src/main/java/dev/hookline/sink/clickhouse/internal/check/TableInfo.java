package dev.hookline.sink.clickhouse.internal.check;

import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.client.TableState;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The definition of a table.
 *
 * @param engine such as {@code ReplacingMergeTree}; empty if the table does not exist or the user
 *     may not see it
 * @param partitionKey its PARTITION BY as the server prints it; empty if none
 * @param sortingKey its ORDER BY without enclosing parentheses; empty if none
 * @param versioned whether the engine has a version column, whose highest value wins among rows
 *     with the same sorting key
 * @param windowSetting the name of the setting for the table's deduplication window
 * @param window the number of blocks whose tokens the table remembers
 * @param columns by name, in the table's order
 * @param directViews the materialized views that read directly from the table
 */
record TableInfo(
    TableName name,
    String engine,
    String partitionKey,
    String sortingKey,
    boolean versioned,
    String windowSetting,
    long window,
    Map<String, Column> columns,
    List<TableName> directViews) {

  /**
   * A column.
   *
   * @param type in the server's notation
   * @param defaultKind empty, DEFAULT, MATERIALIZED, ALIAS or EPHEMERAL
   * @param partitionKeyOnly whether the partition key uses it and the sorting key does not
   */
  record Column(String type, String defaultKind, boolean partitionKeyOnly) {}

  private static final Pattern KEYED_BY_BLOCK =
      Pattern.compile("(^|, )`?" + TableSchema.INGEST_BLOCK + "`?(,|$)");

  static TableInfo missing(TableName name) {
    return new TableInfo(name, "", "", "", false, "", 0, Map.of(), List.of());
  }

  boolean exists() {
    return !engine.isEmpty();
  }

  /** Whether the engine is of the MergeTree family, and so supports a deduplication window. */
  boolean isMergeTree() {
    return engine.endsWith("MergeTree");
  }

  /** Whether the engine is Replicated or Shared. */
  boolean isReplicated() {
    return TableState.REPLICATED.matcher(engine).lookingAt();
  }

  /** Whether the engine is a plain MergeTree, whose merges keep every row. */
  boolean isPlain() {
    return TableState.PLAIN.matcher(engine).matches();
  }

  /** Whether the engine is a ReplacingMergeTree, which keeps one row for each sorting key. */
  boolean isReplacing() {
    return engine.endsWith("ReplacingMergeTree");
  }

  /**
   * Whether rows with equal sorting keys can be in different partitions, where they are never
   * merged.
   */
  boolean splitsEqualKeys() {
    return columns.values().stream().anyMatch(Column::partitionKeyOnly);
  }

  /** Whether {@code ingest_block} is a column of the sorting key. */
  boolean isKeyedByBlock() {
    return KEYED_BY_BLOCK.matcher(sortingKey).find();
  }
}
