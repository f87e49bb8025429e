package dev.hookline.sink.clickhouse.internal.check;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.row.TypeWidening;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates the target table. Each error says how to fix it. */
final class TableValidator {
  /** The default deduplication window of replicated tables. */
  private static final int RECOMMENDED_WINDOW = 10_000;

  private static final Set<String> NOT_INSERTABLE = Set.of("MATERIALIZED", "ALIAS", "EPHEMERAL");

  /**
   * MATERIALIZED hides the column from SELECT *, and from other writers' inserts that have no
   * column list.
   */
  private static final String HIDDEN_BLOCK_COLUMN =
      "UUID MATERIALIZED defaultValueOfTypeName('UUID')";

  private final TargetTable target;
  private final TableInfo table;
  private final String configuredPartitionKey;
  private final DeliveryMode mode;
  private final List<String> problems = new ArrayList<>();

  /**
   * Creates a validator for one table.
   *
   * @param configuredPartitionKey the sink's partition key, as the server prints it
   */
  TableValidator(
      TargetTable target, TableInfo table, String configuredPartitionKey, DeliveryMode mode) {
    this.target = target;
    this.table = table;
    this.configuredPartitionKey = configuredPartitionKey;
    this.mode = mode;
  }

  List<String> problems() {
    if (!table.exists()) {
      return List.of(
          "it does not exist, or the user has no permission to see it: create it, or"
              + " GRANT SHOW, SELECT, INSERT ON "
              + table.name());
    }
    if (!table.isMergeTree()) {
      return List.of(
          "its engine is "
              + table.engine()
              + ", which has no deduplication window: use an engine of the MergeTree family");
    }
    checkColumns();
    checkPartitionKey();
    if (needsWindow()) {
      checkWindow(table).ifPresent(problems::add);
    }
    if (mode == DeliveryMode.EXACTLY_ONCE) {
      checkReplay();
    }
    return problems;
  }

  /**
   * Returns whether the table needs a deduplication window. An at-least-once sink needs none if the
   * table has a version column and no strict views, because a duplicate block then changes nothing.
   */
  private boolean needsWindow() {
    return mode == DeliveryMode.EXACTLY_ONCE
        || !table.versioned()
        || table.sortingKey().isEmpty()
        || table.directViews().stream().anyMatch(view -> view.isStrictFor(target));
  }

  /** Validates the deduplication window of the sink's table or of a view's target table. */
  static Optional<String> checkWindow(TableInfo table) {
    return table.window() > 0
        ? Optional.empty()
        : Optional.of(
            ("%1$s is 0, so the server does not drop a block that is sent twice: ALTER TABLE"
                    + " %2$s MODIFY SETTING %1$s = %3$d")
                .formatted(table.windowSetting(), table.name(), RECOMMENDED_WINDOW));
  }

  private void checkColumns() {
    for (Column column : target.schema().columns()) {
      checkColumn(column.name(), column.type());
    }
    checkColumn(TableSchema.INGEST_BLOCK, "UUID");
  }

  private void checkColumn(String name, String type) {
    TableInfo.Column stored = table.columns().get(name);
    boolean isBlock = name.equals(TableSchema.INGEST_BLOCK);
    if (stored == null) {
      problems.add(missingColumn(name, isBlock ? HIDDEN_BLOCK_COLUMN : type));
    } else if (!TypeWidening.holds(stored.type(), type)) {
      problems.add(
          ("column '%s' is %s and the sink writes %s: change the sink's schema, or ALTER TABLE"
                  + " %s MODIFY COLUMN `%s` %s")
              .formatted(name, stored.type(), type, table.name(), name, type));
    } else if (NOT_INSERTABLE.contains(stored.defaultKind())
        && !(isBlock && stored.defaultKind().equals("MATERIALIZED"))) {
      problems.add(
          "column '%s' is %s and cannot be inserted: remove it from the sink's schema"
              .formatted(name, stored.defaultKind()));
    }
  }

  private String missingColumn(String name, String type) {
    List<String> flattened =
        table.columns().keySet().stream().filter(other -> other.startsWith(name + ".")).toList();
    if (type.startsWith("Nested(") && !flattened.isEmpty()) {
      return "column '%s' is stored as %s: write each of them as an Array"
          .formatted(name, String.join(", ", flattened));
    }
    return "column '%s' is missing: ALTER TABLE %s ADD COLUMN `%s` %s"
        .formatted(name, table.name(), name, type);
  }

  private void checkPartitionKey() {
    if (!table.partitionKey().equals(configuredPartitionKey)) {
      problems.add(
          "its partition key is %s and the sink's is %s: use %s"
              .formatted(
                  orNone(table.partitionKey()),
                  orNone(configuredPartitionKey),
                  table.partitionKey().isEmpty()
                      ? "unpartitioned()"
                      : "partitionedBy(\"" + table.partitionKey() + "\", …)"));
    }
  }

  /**
   * Validates that the table tolerates a block that is sent again after a restore, when its token
   * may have left the deduplication window. The table must either keep every row, so that the sink
   * can find the block, or replace the first copy with the second.
   */
  private void checkReplay() {
    if (!table.isPlain() && (!table.isReplacing() || table.sortingKey().isEmpty())) {
      problems.add(
          ("its engine is %s with ORDER BY (%s): EXACTLY_ONCE needs a plain MergeTree, or a"
                  + " ReplacingMergeTree whose ORDER BY identifies a row, because a merge hides"
                  + " whether a block was inserted. Recreate the table that way, or use"
                  + " AT_LEAST_ONCE")
              .formatted(table.engine(), table.sortingKey()));
    }
  }

  private static String orNone(String key) {
    return key.isEmpty() ? "none" : "'" + key + "'";
  }
}
