package dev.hookline.sink.sql;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.internal.check.DistributedTable;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.row.ParsedType;
import dev.hookline.sink.clickhouse.internal.settings.ConnectionSettings;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The table in ClickHouse. For a Distributed table, this is its local table on the first shard.
 *
 * @param name quoted for a statement
 * @param engine with its arguments and clauses; empty if the table does not exist
 * @param sortingKey the expressions of ORDER BY, without quotes around a column
 * @param partitionKey empty if there is none
 * @param types by column
 * @param keyColumns the columns that ORDER BY, PARTITION BY or the sharding key uses
 */
record StoredTable(
    String name,
    String engine,
    List<String> sortingKey,
    String partitionKey,
    Map<String, String> types,
    List<String> keyColumns,
    boolean hasRandomShards,
    ZoneId serverZone) {
  /**
   * Matches ReplacingMergeTree(version, is_deleted). In a replicated table, the Keeper path and the
   * replica name precede the two columns.
   */
  private static final Pattern WITH_DELETES =
      Pattern.compile("\\w*ReplacingMergeTree\\((?:'[^']*', )*`?([^',`)]+)`?, `?([^',`)]+)`?\\)");

  private static final String TABLE =
      """
      SELECT any(engine_full) AS definition, any(sorting_key) AS sorting, serverTimezone() AS zone,
          any(partition_key) AS partition, concat(' ', sorting, ' ', partition) AS keys
      FROM system.tables WHERE database = {database:String} AND name = {table:String}""";

  private static final String COLUMNS =
      """
      SELECT name, type, toUInt64(is_in_sorting_key OR is_in_partition_key) AS in_key
      FROM system.columns WHERE database = {database:String} AND table = {table:String}
      ORDER BY name""";

  /** Reads the table from the first replica that responds. */
  static StoredTable read(ConnectionSettings connection, TargetTable target)
      throws IOException, InterruptedException {
    try (ServerConnection server = new ServerConnection(connection, target)) {
      for (int replica = 1; ; replica++) {
        try {
          return read(server, target);
        } catch (QueryFailedException e) {
          if (replica == connection.replicas().size()) {
            throw e;
          }
          server.switchReplica();
        }
      }
    }
  }

  private static StoredTable read(ServerConnection server, TargetTable target)
      throws QueryFailedException, InterruptedException {
    Optional<DistributedTable> distributed = DistributedTable.read(server, target);
    TargetTable local = distributed.map(DistributedTable::local).orElse(target);
    Optional<DistributedTable> sharded = distributed.filter(found -> found.shards().size() > 1);
    List<String> shardingColumns = sharded.map(DistributedTable::keyColumns).orElse(List.of());
    Map<String, String> name = Map.of("database", local.database(), "table", local.table());
    GenericRecord table = server.query(TABLE, name).get(0);
    Map<String, String> types = new HashMap<>();
    List<String> keyColumns = new ArrayList<>();
    for (GenericRecord row : server.query(COLUMNS, name)) {
      String column = row.getString("name");
      types.put(column, row.getString("type"));
      // The server does not mark a column if a key uses only its subcolumn, such as json.path.
      String subcolumn = ".*\\W" + Pattern.quote(column) + "`?\\..*";
      if (row.getLong("in_key") > 0
          || table.getString("keys").matches(subcolumn)
          || shardingColumns.contains(column)) {
        keyColumns.add(column);
      }
    }
    return new StoredTable(
        local.quoted(),
        table.getString("definition"),
        expressions(table.getString("sorting")),
        table.getString("partition"),
        types,
        keyColumns,
        sharded.filter(DistributedTable::isRandom).isPresent(),
        ZoneId.of(table.getString("zone")));
  }

  /** Returns the engine's version column and its deletion flag; empty unless it has both. */
  List<String> changelogColumns() {
    Matcher columns = WITH_DELETES.matcher(engine);
    return columns.lookingAt() ? List.of(columns.group(1), columns.group(2)) : List.of();
  }

  private static List<String> expressions(String key) {
    if (key.isEmpty()) {
      return List.of();
    }
    return ParsedType.parse("(" + key + ")").arguments().stream()
        .map(expression -> expression.replaceAll("^[(`]+|[)`]*( DESC)?$", ""))
        .toList();
  }
}
