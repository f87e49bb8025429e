package dev.hookline.sink.clickhouse.internal.check;

import java.util.List;

/**
 * A materialized view that an insert into the sink's table triggers, directly or through other
 * views.
 *
 * @param engine {@code MaterializedView} if the sink supports the view; empty if the user has no
 *     permission to see it
 * @param select its SELECT as the server prints it
 * @param columns the names of the selected columns
 * @param selectsBlock whether {@code ingest_block} is one of them
 * @param combiningSteps see {@link ViewPlan}; for a view in {@code strictViews}, this is read only
 *     if the target table has a version column
 * @param target its target table
 */
record ViewInfo(
    TableName name,
    String engine,
    String select,
    List<String> columns,
    boolean selectsBlock,
    List<String> combiningSteps,
    TableInfo target) {
  /**
   * What a second insert of the same block does to the view's target. {@link ViewValidator} and
   * {@link ViewRepair} each handle every form.
   */
  enum Form {
    /**
     * The target's sorting key contains {@code ingest_block}, so the rows of the second insert
     * replace those of the first.
     */
    KEYED_BY_BLOCK,
    /**
     * Each row of the view comes from one row of the block, so a second insert writes identical
     * rows, and the target keeps the highest version for each sorting key. The target has no
     * deduplication window, so it never discards an insert.
     */
    REPLACED_BY_VERSION,
    /** The block is counted twice, unless the deduplication window remembers its token. */
    ADDITIVE
  }

  Form form() {
    if (selectsBlock && target.isKeyedByBlock()) {
      return Form.KEYED_BY_BLOCK;
    }
    return writesVersionedRows() && target.window() == 0 ? Form.REPLACED_BY_VERSION : Form.ADDITIVE;
  }

  /** Whether the view maps rows one by one into a table that keeps their newest version. */
  boolean writesVersionedRows() {
    return target.versioned() && combiningSteps.isEmpty();
  }
}
