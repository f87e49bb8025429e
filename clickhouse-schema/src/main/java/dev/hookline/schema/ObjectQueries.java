package dev.hookline.schema;

import dev.hookline.schema.internal.SqlFiles;
import dev.hookline.schema.internal.SqlTemplate;

/**
 * Queries about the tables of objects in one database. The SQL is in the resources under {@code
 * /objects}.
 */
public final class ObjectQueries {

  private final String database;
  private final String comparedEvents;
  private final SqlTemplate template;

  /**
   * Queries for a database.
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

  /** One row for each table, with the components of {@link ObjectTable} in their order. */
  public String tables() {
    return template.fill(SqlFiles.read("objects/tables.sql"));
  }

  /**
   * One row about a table: objects, differing_objects, and examples, up to {@link
   * AuditQueries#MAX_CELLS} texts. An object differs if its row is not the newest that the events
   * give.
   */
  public String comparison(ObjectTable table) {
    return of(table, comparedEvents)
        .sql("key", table.key())
        .sql("version", table.version())
        .sql("limit", Integer.toString(AuditQueries.MAX_CELLS))
        .fill(SqlFiles.read("objects/comparison.sql"));
  }

  /** The months that have events, as numbers such as 202405, oldest first. */
  public String months() {
    return template.fill(SqlFiles.read("objects/months.sql"));
  }

  /**
   * Writes the objects of one month's events into their table again. May run at any time and any
   * number of times.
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
