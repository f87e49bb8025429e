package dev.hookline.sink.clickhouse.internal.check;

/** The full name of a table or view. */
record TableName(String database, String table) {

  /** Returns the name for use in SQL, quoted if necessary. */
  @Override
  public String toString() {
    return SqlText.identifier(database) + "." + SqlText.identifier(table);
  }
}
