package dev.hookline.panels;

/** Whether logins and payloads may be shown. */
public enum PeopleVisibility {
  HIDDEN,
  VISIBLE;

  /**
   * Returns whether a column may be shown. If people are hidden, this is false for names that end
   * with {@code login}, {@code logins} or {@code payload}.
   */
  boolean shows(String column) {
    return this == VISIBLE || !column.matches(".*(logins?|payload)");
  }
}
