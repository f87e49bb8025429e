package dev.hookline.clients.clickhouse;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Makes tables sync their parts to disk, so that a power cut loses no acknowledged insert. It uses
 * table settings, unless the server already syncs every table.
 *
 * <p>A migration calls {@link #apply}. A table that is created later gets the settings if {@code
 * normalized_events} has them, so no other process needs to know whether syncing is turned off.
 * Replicated tables get them too, because a cluster may have only one replica.
 */
public final class TableSync {
  private static final List<String> NAMES =
      List.of("fsync_after_insert", "fsync_part_directory", "min_rows_to_fsync_after_merge");

  private static final String SETTINGS =
      NAMES.stream().map(name -> name + " = 1").collect(Collectors.joining(", "));

  /** A table's own value takes precedence over the server's. */
  private static final Sql UNSYNCED =
      Sql.of(
              """
              SELECT DISTINCT t.name AS name, startsWith(t.engine, 'Replicated') AS is_replicated
              FROM system.tables AS t CROSS JOIN system.merge_tree_settings AS s
              WHERE t.database = currentDatabase() AND endsWith(t.engine, 'MergeTree')
                  AND s.name IN {names:Array(String)}
                  AND NOT if(position(t.engine_full, s.name || ' = ') > 0,
                      match(t.engine_full, s.name || ' = .?(1|true)([^0-9]|$)'), s.value IN ('1', 'true'))
              ORDER BY name""")
          .bind("names", NAMES);

  private static final Sql IS_IN_USE =
      Sql.of(
          """
          SELECT count() FROM system.tables
          WHERE database = currentDatabase() AND name = 'normalized_events' AND engine_full LIKE '%fsync_after_insert = 1%'""");

  /** A table of the client's database that does not sync its parts. */
  public record UnsyncedTable(String name, boolean isReplicated) {}

  private TableSync() {}

  /**
   * Lists the unsynced tables by name. The client must be allowed to read the server's settings.
   */
  public static List<UnsyncedTable> unsynced(ClickHouseClient client) {
    return client.list(UNSYNCED, UnsyncedTable.class);
  }

  /**
   * Makes every MergeTree table of the client's database sync, on this server. Idempotent.
   *
   * @return the number of tables that lacked a setting
   */
  public static int apply(ClickHouseClient client) {
    List<UnsyncedTable> tables = unsynced(client);
    for (UnsyncedTable table : tables) {
      try {
        modify(client, table.name());
      } catch (ClickHouseException e) {
        if (e.code() != ClickHouseException.UNKNOWN_TABLE) { // a staging table may be gone
          throw e;
        }
      }
    }
    return tables.size();
  }

  /**
   * Returns the {@code SETTINGS} clause of a new table; empty if it needs none.
   *
   * @param own the table's other settings, as {@code name = value}
   */
  public static String settingsClause(ClickHouseClient client, String... own) {
    List<String> settings = new ArrayList<>(List.of(own));
    if (isInUse(client)) {
      settings.add(SETTINGS);
    }
    return settings.isEmpty() ? "" : " SETTINGS " + String.join(", ", settings);
  }

  /** Gives the settings to a new table whose definition comes from elsewhere, such as a backup. */
  public static void adopt(ClickHouseClient client, String table) {
    if (isInUse(client)) {
      modify(client, table);
    }
  }

  private static boolean isInUse(ClickHouseClient client) {
    return client.one(IS_IN_USE, Long.class) > 0;
  }

  private static void modify(ClickHouseClient client, String table) {
    client.execute(
        Sql.of("ALTER TABLE {table:Identifier} MODIFY SETTING " + SETTINGS).bind("table", table));
  }
}
