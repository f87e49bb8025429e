package dev.hookline.maintenance.table;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.UUID;

/**
 * The temporary tables of one run of a command, such as {@code rebuild_0123456789ab_commits}. Each
 * run has its own names, so a late statement of a killed run cannot touch the next run's tables.
 */
public final class StagingTables {

  private static final String ANY_RUN = "_[0-9a-f]{12}_";

  private final ClickHouseClient writer;
  private final String prefix;

  /**
   * Refers to the tables of the run with the given prefix.
   *
   * @param prefix the command and a random id, such as {@code rebuild_0123456789ab_}
   */
  public StagingTables(ClickHouseClient writer, String prefix) {
    this.writer = writer;
    this.prefix = prefix;
  }

  /** Chooses the names for a new run of a command. It creates no table. */
  public static StagingTables ofNewRun(ClickHouseClient writer, String command) {
    String id = UUID.randomUUID().toString().substring(24);
    return new StagingTables(writer, command + "_" + id + "_");
  }

  /** Returns whether a table is a staging table of any command. */
  public static boolean isStaging(String table) {
    return table.matches("[a-z]+" + ANY_RUN + ".*");
  }

  /** Returns a regular expression for the prefixes of all runs of a command. */
  public static String anyPrefix(String command) {
    return command + ANY_RUN;
  }

  /** Returns the tables of the database whose names begin with a match of the pattern. */
  public static List<String> list(ClickHouseClient writer, String pattern) {
    Sql sql =
        Sql.of(
                "SELECT name FROM system.tables WHERE database = currentDatabase() AND match(name, {pattern:String})")
            .bind("pattern", "^" + pattern);
    return writer.strings(sql);
  }

  /** Drops the tables of all runs of a command, whether a run was killed or is still active. */
  public static void dropAllRuns(ClickHouseClient writer, String command) {
    list(writer, anyPrefix(command)).forEach(table -> drop(writer, table));
  }

  /** Drops a table if it exists, even above ClickHouse's default size limit of 50 GB. */
  public static void drop(ClickHouseClient writer, String table) {
    writer.execute(
        Sql.of(
            "DROP TABLE IF EXISTS %s SYNC SETTINGS max_table_size_to_drop = 0".formatted(table)));
  }

  /** Returns the full name of one of this run's tables: the run's prefix followed by the suffix. */
  public String name(String suffix) {
    return prefix + suffix;
  }

  /** Returns the tables of this run that exist. */
  public List<String> existing() {
    return list(writer, prefix);
  }

  /** Drops the tables of this run. */
  public void dropAll() {
    existing().forEach(table -> drop(writer, table));
  }
}
