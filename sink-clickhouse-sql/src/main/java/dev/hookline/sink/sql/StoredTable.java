package dev.hookline.sink.sql;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.Column;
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
import java.util.Set;
import java.util.TreeSet;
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
 * @param ttlColumns the columns of Flink's table that decide when the TTL deletes a row
 * @param columnsWithoutDefault the columns that have no default expression on some shard
 */
record StoredTable(
    String name,
    String engine,
    List<String> sortingKey,
    String partitionKey,
    Map<String, String> types,
    List<String> keyColumns,
    List<String> ttlColumns,
    List<String> columnsWithoutDefault,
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
      SELECT name, type, default_kind, default_expression,
          toUInt64(is_in_sorting_key OR is_in_partition_key) AS in_key
      FROM system.columns WHERE database = {database:String} AND table = {table:String}
      ORDER BY name""";

  /** Queries on one server. */
  @FunctionalInterface
  private interface Queries<R> {
    R run(ServerConnection server) throws QueryFailedException, InterruptedException;
  }

  /** Reads the table, given the connection to each shard. */
  static StoredTable read(List<ConnectionSettings> shards, TargetTable target)
      throws IOException, InterruptedException {
    return fromAnyReplica(shards.get(0), target, server -> read(server, shards, target));
  }

  /** Runs queries on the first replica of a shard that responds. */
  private static <R> R fromAnyReplica(
      ConnectionSettings shard, TargetTable target, Queries<R> queries)
      throws QueryFailedException, InterruptedException {
    try (ServerConnection server = new ServerConnection(shard, target)) {
      for (int replica = 1; ; replica++) {
        try {
          return queries.run(server);
        } catch (QueryFailedException e) {
          if (replica == shard.replicas().size()) {
            throw e;
          }
          server.switchReplica();
        }
      }
    }
  }

  private static StoredTable read(
      ServerConnection server, List<ConnectionSettings> shards, TargetTable target)
      throws QueryFailedException, InterruptedException {
    Optional<DistributedTable> distributed = DistributedTable.read(server, target);
    TargetTable local = distributed.map(DistributedTable::local).orElse(target);
    Optional<DistributedTable> sharded = distributed.filter(found -> found.shards().size() > 1);
    List<String> shardingColumns = sharded.map(DistributedTable::keyColumns).orElse(List.of());
    Map<String, String> name = Map.of("database", local.database(), "table", local.table());
    GenericRecord table = server.query(TABLE, name).get(0);
    Map<String, String> types = new HashMap<>();
    Map<String, String> computed = new HashMap<>();
    List<String> keyColumns = new ArrayList<>();
    List<String> written = target.schema().columns().stream().map(Column::name).toList();
    for (GenericRecord row : columns(server, local)) {
      String column = row.getString("name");
      types.put(column, row.getString("type"));
      if (!written.contains(column)) {
        computed.put(column, row.getString("default_expression"));
      }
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
        TtlColumns.of(table.getString("definition"), computed).stream()
            .filter(written::contains)
            .toList(),
        columnsWithoutDefault(shards, local),
        sharded.filter(DistributedTable::isRandom).isPresent(),
        ZoneId.of(table.getString("zone")));
  }

  private static List<String> columnsWithoutDefault(
      List<ConnectionSettings> shards, TargetTable local)
      throws QueryFailedException, InterruptedException {
    Set<String> names = new TreeSet<>();
    for (ConnectionSettings shard : shards) {
      fromAnyReplica(shard, local, server -> columns(server, local)).stream()
          .filter(column -> column.getString("default_kind").isEmpty())
          .forEach(column -> names.add(column.getString("name")));
    }
    return List.copyOf(names);
  }

  private static List<GenericRecord> columns(ServerConnection server, TargetTable local)
      throws QueryFailedException, InterruptedException {
    return server.query(COLUMNS, Map.of("database", local.database(), "table", local.table()));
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
