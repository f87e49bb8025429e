package dev.hookline.sink.clickhouse.internal.check;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.row.ParsedType;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The definition of a Distributed table. The sink does not insert into it, because it would split a
 * block that the sink must find as a whole. It writes the local table on each shard instead.
 *
 * @param local the sink's target on each shard
 * @param shardingKey in the server's notation; empty if there is none
 * @param shards those of its cluster, in order
 */
public record DistributedTable(
    String cluster, TargetTable local, String shardingKey, List<ClusterShard> shards) {

  private static final String DEFINITION =
      """
      SELECT replaceRegexpOne(engine_full, '[)] SETTINGS .*', ')') AS definition FROM system.tables
      WHERE database = {database:String} AND name = {table:String} AND engine = 'Distributed'""";

  private static final String SHARDS =
      """
      SELECT any(shard_weight) AS weight, groupArray(host_name) AS hosts, max(is_local) AS has_this_server
      FROM system.clusters WHERE cluster = {cluster:String} GROUP BY shard_num ORDER BY shard_num""";

  private static final Pattern MACRO = Pattern.compile("\\{(\\w+)}");

  /**
   * A shard in {@code system.clusters}.
   *
   * @param isLocal whether the server that was asked is one of its replicas
   */
  public record ClusterShard(int weight, List<String> hosts, boolean isLocal) {}

  /** Reads the table, and returns empty if it is missing or has another engine. */
  public static Optional<DistributedTable> read(ServerConnection server, TargetTable target)
      throws QueryFailedException, InterruptedException {
    List<GenericRecord> rows =
        server.query(DEFINITION, Map.of("database", target.database(), "table", target.table()));
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    List<String> arguments = ParsedType.parse(rows.get(0).getString("definition")).arguments();
    String cluster = withMacros(server, unquoted(arguments.get(0)));
    String database = unquoted(arguments.get(1));
    return Optional.of(
        new DistributedTable(
            cluster,
            target.inTable(
                database.isEmpty() ? target.database() : database, unquoted(arguments.get(2))),
            arguments.size() > 3 ? arguments.get(3) : "",
            shards(server, cluster)));
  }

  static List<ClusterShard> shards(ServerConnection server, String cluster)
      throws QueryFailedException, InterruptedException {
    return server.query(SHARDS, Map.of("cluster", cluster)).stream()
        .map(
            row ->
                new ClusterShard(
                    (int) row.getLong("weight"),
                    row.getList("hosts"),
                    row.getLong("has_this_server") > 0))
        .toList();
  }

  /** Whether any shard may get any row. */
  public boolean isRandom() {
    return shardingKey.matches("rand(32|64)?\\(\\)");
  }

  /** The columns of a sharding key that is a column, or one function of columns. */
  public List<String> keyColumns() {
    return List.of(shardingKey.replaceAll("^\\w+\\(|\\)$|`", "").split(", "));
  }

  private static String withMacros(ServerConnection server, String name)
      throws QueryFailedException, InterruptedException {
    String expanded = name;
    for (MatchResult macro : MACRO.matcher(name).results().toList()) {
      List<GenericRecord> value =
          server.query("SELECT getMacro({name:String})", Map.of("name", macro.group(1)));
      expanded = expanded.replace(macro.group(), value.get(0).getString(1));
    }
    return expanded;
  }

  private static String unquoted(String literal) {
    return literal.replaceAll("^'|'$", "").replace("\\'", "'");
  }
}
