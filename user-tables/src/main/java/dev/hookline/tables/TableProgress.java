package dev.hookline.tables;

import java.util.Objects;

/**
 * What {@link TableUpdater} knows about one table. The worker serves it as JSON.
 *
 * @param id identifies the table and its definition, because a watermark holds only for that
 *     definition
 * @param refreshedAt the start of the refresh that the watermark describes, which is up to a minute
 *     early after a time without events; 0 if the table has no schedule
 * @param generation changes whenever rows behind the watermark may have changed, as in a backfill,
 *     so that the tables downstream are computed again; 0 while they are still changing
 * @param failure why the table cannot be completed, and what to do; else an empty string. It quotes
 *     no payload
 */
public record TableProgress(
    String id,
    Watermark watermark,
    long refreshedAt,
    long generation,
    String failure,
    MissingValues missing) {

  /** Sets the default of {@code missing}, which a worker of 0.6.0 does not report. */
  public TableProgress {
    missing = Objects.requireNonNullElse(missing, MissingValues.NONE);
  }

  /** Returns the progress of a table about which nothing is known yet. */
  public static TableProgress unknown(String id) {
    return new TableProgress(id, Watermark.UNKNOWN, 0, 0, "", MissingValues.NONE);
  }
}
