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
 * @param partitionKey its PARTITION BY in the server's notation; empty if none
 * @param sortingKey its ORDER BY without parentheses around the whole; empty if none
 * @param versioned whether the engine has a version column, whose highest value wins among rows of
 *     equal sorting key
 * @param windowSetting the setting that holds the table's deduplication window
 * @param window the number of blocks whose tokens the table remembers
 * @param columns by name, in the table's order
 * @param directViews the materialized views that read inserts into the table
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

  /** Whether the engine has a deduplication window. */
  boolean isMergeTree() {
    return engine.endsWith("MergeTree");
  }

  /** Whether other servers can have the same rows. */
  boolean isReplicated() {
    return TableState.REPLICATED.matcher(engine).lookingAt();
  }

  /** Whether merges keep every row. */
  boolean isPlain() {
    return TableState.PLAIN.matcher(engine).matches();
  }

  /** Whether merges and FINAL keep one of the rows with equal sorting keys. */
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
