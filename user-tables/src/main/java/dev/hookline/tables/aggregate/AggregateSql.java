package dev.hookline.tables.aggregate;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;

/** The SQL in which a current state and a rollup differ. */
interface AggregateSql {
  /** The condition for the new rows of a build. */
  Sql ALL_ROWS = Sql.of("true");

  /** Returns the type that stores a column of {@link #rows}. */
  String storedType(String column, String type);

  /** Returns the ENGINE and ORDER BY clauses of the stored table. */
  String engine();

  /** Returns the start of the window of {@code event_time}, which no {@link Chunk} splits. */
  String window();

  /**
   * Returns the query of the rows to insert.
   *
   * @param newRows a condition for the typed rows of the chunk that the result must reflect
   */
  Sql rows(Chunk chunk, Sql newRows);

  /** Returns the query of the analyst's view. */
  String view();

  /**
   * Returns queries that each list some objects or windows twice, as stored and as computed from
   * the typed table. Their columns are {@code id}, {@code fingerprint}, {@code sign} (1 if
   * computed, and -1 if stored) and {@code last_received}.
   */
  List<Sql> comparisons(ClickHouseClient client);
}
