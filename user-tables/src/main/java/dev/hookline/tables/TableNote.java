package dev.hookline.tables;

/**
 * One line of the report of {@link UserTableMigrator}.
 *
 * @param table the table's name without its database; empty if only the text tells it
 */
public record TableNote(Kind kind, String table, String text) {

  /** What a note tells. */
  public enum Kind {
    /** A typed table or an aggregate is new. */
    CREATED,
    /** A typed table has no row of one of its sources yet. */
    NO_EVENTS,
    INFO,
    WARNING,
    ERROR
  }

  /** Returns the line for the user. */
  public String line() {
    return switch (kind) {
      case CREATED, NO_EVENTS, INFO -> text;
      case WARNING -> "warning: " + text;
      case ERROR -> "error: " + text;
    };
  }
}
