package dev.hookline.sink.clickhouse;

/** The sink's delivery guarantee across failures and restarts. */
public enum DeliveryMode {
  /**
   * Every row is in the table before its checkpoint completes. After a restart, the rows since the
   * last checkpoint are written again in new blocks, so the table must tolerate duplicates. One
   * that does is a ReplacingMergeTree whose version is computed from the data. A materialized view
   * that counts or sums will include these rows twice.
   */
  AT_LEAST_ONCE,

  /**
   * Every row is in the table and in each validated materialized view exactly once, provided that
   * you read a ReplacingMergeTree with {@code FINAL}.
   *
   * <p>Rows are stored in the checkpoint as sealed blocks, and inserted once it has completed, so
   * they become visible up to one checkpoint interval later. After a restart, the same blocks are
   * sent again with the same deduplication tokens.
   */
  EXACTLY_ONCE
}
