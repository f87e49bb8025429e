package dev.hookline.reports.panel;

/** Whether logins and payloads may be shown. */
public enum PeopleVisibility {
  HIDDEN,
  VISIBLE;

  /**
   * Returns whether a column is shown. Personal data is in columns that end with login or payload.
   */
  boolean shows(String column) {
    return this == VISIBLE || !(column.endsWith("login") || column.endsWith("payload"));
  }
}
