package dev.hookline.sink.clickhouse.internal.client;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The facts about a table and its server that decide how far a block's token and rows can be
 * trusted.
 *
 * @param plain whether the engine is a plain MergeTree, whose merges keep every row
 * @param quorum whether each insert waits for other replicas
 * @param restarted whether the server may have restarted since the block was sealed
 */
public record TableState(boolean plain, boolean replicated, boolean quorum, boolean restarted) {

  /** Matches an engine whose merges keep every row. */
  public static final Pattern PLAIN = Pattern.compile("(Replicated|Shared)?MergeTree");

  /**
   * Matches an engine whose replicas share their tokens, but see each other's new parts only after
   * a delay.
   */
  public static final Pattern REPLICATED = Pattern.compile("Replicated|Shared");

  private static final String STATE =
      """
      SELECT any(engine_full) AS definition, toString(getSetting('insert_quorum')) AS quorum,
          toInt64(uptime()) * 1000 AS uptime_millis, toUnixTimestamp64Milli(now64(3)) AS now_millis
      FROM system.tables WHERE database = {database:String} AND name = {table:String}""";

  static TableState read(
      ServerConnection server,
      TargetTable table,
      Map<String, String> insertSettings,
      SealedBlock block)
      throws QueryFailedException, InterruptedException {
    GenericRecord row =
        server.query(STATE, Map.of("database", table.database(), "table", table.table())).get(0);
    String engine = row.getString("definition");
    boolean replicated = REPLICATED.matcher(engine).lookingAt();
    String quorum = insertSettings.getOrDefault("insert_quorum", row.getString("quorum"));
    // Use the later of the two clocks, because either may be behind, for example after a reboot.
    long ageMillis =
        Math.max(System.currentTimeMillis(), row.getLong("now_millis")) - block.sealedAtMillis();
    return new TableState(
        PLAIN.matcher(engine).lookingAt(),
        replicated,
        replicated && !quorum.matches("[01]"),
        ageMillis < 0 || row.getLong("uptime_millis") <= ageMillis);
  }
}
