package dev.hookline.sink.clickhouse;

/** The sink's delivery guarantee across failures and restarts. */
public enum DeliveryMode {
  /**
   * Every row is in the table before its checkpoint completes. After a restart the rows since the
   * last checkpoint are written again, in new blocks. So the table must tolerate duplicates, like a
   * ReplacingMergeTree whose version is a function of the data. A materialized view that counts or
   * sums sees these rows twice.
   */
  AT_LEAST_ONCE,

  /**
   * Every row is in the table, and in each validated materialized view, exactly once. Rows are part
   * of the checkpoint, as sealed blocks, and are inserted once it has completed. After a restart
   * the same blocks are inserted again under the same tokens. So rows become visible up to one
   * checkpoint interval later.
   */
  EXACTLY_ONCE
}
