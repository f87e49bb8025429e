package dev.hookline.console.panel;

/** Whether logins and payloads may be shown. */
public enum People {
  HIDDEN,
  VISIBLE;

  /** Whether a column is shown. Its name says what it holds: it ends with login or payload. */
  boolean shows(String column) {
    return this == VISIBLE || !(column.endsWith("login") || column.endsWith("payload"));
  }
}
