package dev.hookline.panels;

/** Whether logins and payloads may be shown. */
public enum PeopleVisibility {
  HIDDEN,
  VISIBLE;

  /**
   * Returns whether a column is shown. Personal data is in columns that end with login, logins or
   * payload.
   */
  boolean shows(String column) {
    return this == VISIBLE || !column.matches(".*(logins?|payload)");
  }
}
