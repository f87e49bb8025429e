package dev.hookline.sink.clickhouse.internal.check;

import java.util.List;

/**
 * A materialized view that an insert into the sink's table triggers, directly or through other
 * views.
 *
 * @param engine {@code MaterializedView} if the sink supports the view; empty if the user has no
 *     permission to see it
 * @param select its SELECT in the server's notation
 * @param columns the names of the selected columns
 * @param selectsBlock whether {@code ingest_block} is one of them
 * @param combiningSteps see {@link ViewPlan}; of a strict view only read if the target table has a
 *     version column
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
     * The block is part of the target's sorting key, so its rows replace those of the first insert.
     */
    KEYED_BY_BLOCK,
    /**
     * Each row of the view comes from one row of the block, so a second insert writes equal rows.
     * The target keeps one row for each sorting key, the one with the highest version. It has no
     * deduplication window, so each insert writes them.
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
