package dev.hookline.schema;

import dev.hookline.schema.internal.SqlFiles;
import dev.hookline.schema.internal.SqlTemplate;

/**
 * Builds the queries that compare and refill the object tables of one database. The SQL is in the
 * resources under {@code /objects}.
 */
public final class ObjectQueries {

  private final String database;
  private final String comparedEvents;
  private final SqlTemplate template;

  /**
   * Creates the queries for a database.
   *
   * @throws IllegalArgumentException if the database's name is not an identifier
   */
  public ObjectQueries(String database) {
    this(database, database + ".v_events", false);
  }

  ObjectQueries(String database, String comparedEvents, boolean partial) {
    this.database = database;
    this.comparedEvents = comparedEvents;
    this.template =
        new SqlTemplate()
            .identifier("database", database)
            .sql("partial", Boolean.toString(partial));
  }

  /** Selects one row for each table, with the components of {@link ObjectTable} in their order. */
  public String tables() {
    return template.fill(SqlFiles.read("objects/tables.sql"));
  }

  /**
   * Compares a table with the events, in one row: objects, differing_objects, and examples, up to
   * {@link AuditQueries#MAX_CELLS} strings. An object differs if its row is not the newest version
   * derived from the events.
   */
  public String comparison(ObjectTable table) {
    return of(table, comparedEvents)
        .sql("key", table.key())
        .sql("version", table.version())
        .sql("limit", Integer.toString(AuditQueries.MAX_CELLS))
        .fill(SqlFiles.read("objects/comparison.sql"));
  }

  /** Selects the months that have events, as numbers such as 202405, oldest first. */
  public String months() {
    return template.fill(SqlFiles.read("objects/months.sql"));
  }

  /**
   * Writes the objects of one month's events into their table again. The statement is idempotent,
   * and safe during ingestion.
   *
   * @param month one of {@link #months}
   */
  public String refill(ObjectTable table, int month) {
    String events =
        "(SELECT * FROM " + database + ".v_events WHERE toYYYYMM(payload_time) = " + month + ")";
    return of(table, events).fill(SqlFiles.read("objects/refill.sql"));
  }

  private SqlTemplate of(ObjectTable table, String events) {
    return template
        .sql("table", table.name())
        .sql("columns", table.columns())
        .sql("rows", table.rows().replace(database + ".normalized_events", events));
  }
}
