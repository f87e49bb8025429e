package dev.hookline.sink.clickhouse.internal.client;

/** Quotes SQL literals and identifiers. */
public final class SqlText {
  private SqlText() {}

  /** Quotes a string. */
  public static String literal(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }

  /** Quotes an identifier if necessary. */
  public static String identifier(String name) {
    return name.matches("[A-Za-z_][A-Za-z0-9_]*")
        ? name
        : "`" + name.replace("\\", "\\\\").replace("`", "\\`") + "`";
  }
}
