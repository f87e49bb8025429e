package dev.hookline.maintenance.erasure;

import dev.hookline.clients.changes.ErasureLabel;
import dev.hookline.clients.changes.TablePosition;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.MergeTreeTable.Column;
import dev.hookline.schema.ApplicationSchema;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The rows that one sweep reads: the rows of one partition with a block number of at least {@code
 * firstBlock}, including those that {@code FINAL} hides.
 *
 * @param firstBlock 0 for all rows
 * @param filter an SQL condition that the rows must also meet
 */
record SweptRows(MergeTreeTable table, String partition, long firstBlock, Sql filter) {

  private static final Pattern TEXT_TYPE =
      Pattern.compile("(Array\\()?(LowCardinality\\()?(Nullable\\()?String\\)*");
  private static final Pattern TYPE_WITH_TEXT = Pattern.compile("String|JSON|Dynamic");
  private static final Pattern TYPE_WITH_NUMBER =
      Pattern.compile("^(?!AggregateFunction).*(Int\\d|Float|Decimal)");
  private static final Pattern BLOCK_NUMBER_SETTING =
      Pattern.compile("enable_block_number_column = (1|true)");

  /**
   * The columns that identify an event. They are never erased, because that would break
   * deduplication or the audit.
   */
  private static final Set<String> IDENTITY_COLUMNS =
      Set.of(
          "org",
          "source",
          "event_type",
          "event_id",
          "delivery_id",
          "hook_id",
          "hook",
          "content_hash",
          "topic",
          "topic_id");

  SweptRows(MergeTreeTable table, String partition, long firstBlock) {
    this(table, partition, firstBlock, Sql.of("true"));
  }

  /**
   * Returns the columns that an erasure may change: strings and arrays of strings, except
   * identifiers such as {@code event_id}.
   */
  static List<Column> textColumns(MergeTreeTable table) {
    return table.columns().stream()
        .filter(column -> isText(column) && !isIdentity(column))
        .toList();
  }

  static boolean isText(Column column) {
    return TEXT_TYPE.matcher(column.type()).matches();
  }

  static boolean isIdentity(Column column) {
    return isText(column)
        && (IDENTITY_COLUMNS.contains(column.name())
            || ApplicationSchema.INSTALLED.stream()
                .anyMatch(schema -> schema.identityColumns().contains(column.name())));
  }

  /**
   * Returns the columns that can hold text but that an erasure never changes, such as event ids,
   * maps and tuples.
   */
  static List<Column> unchangedColumns(MergeTreeTable table) {
    List<Column> textColumns = textColumns(table);
    return table.columns().stream()
        .filter(column -> TYPE_WITH_TEXT.matcher(column.type()).find())
        .filter(column -> !textColumns.contains(column))
        .toList();
  }

  /** Returns the columns that can hold numbers but no text. */
  static List<Column> numberColumns(MergeTreeTable table) {
    return table.columns().stream()
        .filter(column -> TYPE_WITH_NUMBER.matcher(column.type()).find())
        .filter(column -> !TYPE_WITH_TEXT.matcher(column.type()).find())
        .toList();
  }

  static boolean isArray(Column column) {
    return column.type().startsWith("Array");
  }

  /**
   * Returns whether a column holds raw payloads, which an erasure sets to NULL instead of editing.
   */
  boolean isPayload(Column column) {
    return column.name().equals("payload")
        && column.type().equals("Nullable(String)")
        && table.hasColumn("payload_expired");
  }

  /** Returns whether each row keeps the block number of its insert through merges. */
  boolean hasBlockNumbers() {
    return BLOCK_NUMBER_SETTING.matcher(table.engine()).find();
  }

  /** Returns an SQL condition for these rows. Pass the finished statement to {@link #bind}. */
  String condition() {
    return "_partition_id = {partition:String} AND ${filter}"
        + (firstBlock == 0 ? "" : " AND ${new}");
  }

  /**
   * Returns the {@link ErasureLabel} for a mutation of these rows, which records their first block
   * number. Empty if the sweep covers the whole partition, or the table has no block numbers.
   */
  String mutationLabel() {
    return firstBlock == 0 || !hasBlockNumbers() ? "" : ErasureLabel.of(firstBlock);
  }

  /** Binds the parameters of {@link #condition} in a statement that contains the condition. */
  Sql bind(String statement) {
    return Sql.of(statement)
        .with("filter", filter)
        .with("new", TablePosition.rowsFrom(firstBlock, hasBlockNumbers()))
        .bind("partition", partition);
  }
}
