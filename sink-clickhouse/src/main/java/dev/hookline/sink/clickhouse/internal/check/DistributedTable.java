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
 * The definition of a Distributed table. The sink writes to the local table on each shard instead,
 * because the Distributed table would split a block across shards, and the sink must be able to
 * find a block as a whole.
 *
 * @param local the sink's target on each shard
 * @param shardingKey as the server prints it; empty if there is none
 * @param shards the shards of the cluster, in order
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

  /** Reads the table's definition. Returns empty if the table is missing or is not Distributed. */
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

  /** Whether the sharding key is {@code rand()} or a variant, so that a row may go to any shard. */
  public boolean isRandom() {
    return shardingKey.matches("rand(32|64)?\\(\\)");
  }

  /**
   * Returns the columns of the sharding key, which must be a column or a single function of
   * columns.
   */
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
