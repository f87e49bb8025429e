package dev.hookline.reports.panel;

/** Whether logins and payloads may be shown. */
public enum PeopleVisibility {
  HIDDEN,
  VISIBLE;

  /** Returns the sentence that Setup appends to a list of accounts; empty if they are named. */
  public String setupHint() {
    String hint = " This page hides people; 'hookline catalog suggest' names the accounts.";
    return this == HIDDEN ? hint : "";
  }

  /**
   * Returns whether a column is shown. Personal data is in columns that end with login, logins or
   * payload.
   */
  boolean shows(String column) {
    return this == VISIBLE || !column.matches(".*(logins?|payload)");
  }
}
