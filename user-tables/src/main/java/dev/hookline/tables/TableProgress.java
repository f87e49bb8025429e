package dev.hookline.tables;

/**
 * What {@link TableUpdater} knows about one table.
 *
 * @param id identifies the table and its definition, because a watermark holds only for that
 *     definition
 * @param refreshedAt the start of the refresh that the watermark describes, which can be seconds
 *     early after a time without events; 0 if the table has no schedule
 * @param generation changes whenever rows behind the watermark may have changed, as in a backfill,
 *     so that the tables downstream are computed again; 0 while they are still changing
 * @param failure why the table cannot be completed, and what to do; else an empty string. It quotes
 *     no payload
 */
public record TableProgress(
    String id,
    TableWatermark watermark,
    long refreshedAt,
    long generation,
    String failure,
    MissingValues missing) {

  /** Returns the progress of a table about which nothing is known yet. */
  public static TableProgress unknown(String id) {
    return new TableProgress(id, TableWatermark.UNKNOWN, 0, 0, "", MissingValues.NONE);
  }
}
