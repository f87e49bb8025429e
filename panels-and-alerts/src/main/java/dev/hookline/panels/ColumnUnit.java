package dev.hookline.panels;

/** The unit of a numeric column. */
public enum ColumnUnit {

  /** A count, or any number without a unit of its own. */
  NUMBER,

  /** A duration in seconds. */
  SECONDS,

  /** The seconds of a duration that lie within the working hours. */
  WORKING_SECONDS,

  /** A share of a whole, from 0 to 1. */
  SHARE;

  /**
   * Derives the unit from the suffix of a column name.
   *
   * @param column such as {@code lead_seconds} or {@code merged_share}
   */
  public static ColumnUnit ofColumn(String column) {
    if (column.endsWith("_seconds")) {
      return column.endsWith("_working_seconds") ? WORKING_SECONDS : SECONDS;
    }
    return column.endsWith("_share") ? SHARE : NUMBER;
  }
}
