package dev.hookline.sink.clickhouse.internal.check;

import dev.hookline.sink.clickhouse.internal.client.SqlText;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;

/** The full name of a table or view. */
record TableName(String database, String table) {

  /**
   * Whether this view is in the target's {@code strictViews}, and so must pass validation for the
   * sink to start.
   */
  boolean isStrictFor(TargetTable target) {
    return target.strictViews() == null
        || (database.equals(target.database()) && target.strictViews().contains(table));
  }

  /** Returns the name for use in SQL, quoted if necessary. */
  @Override
  public String toString() {
    return SqlText.identifier(database) + "." + SqlText.identifier(table);
  }
}
