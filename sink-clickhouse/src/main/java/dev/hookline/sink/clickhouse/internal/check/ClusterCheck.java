package dev.hookline.sink.clickhouse.internal.check;

import dev.hookline.sink.clickhouse.TargetValidationException;
import dev.hookline.sink.clickhouse.internal.block.Shard;
import dev.hookline.sink.clickhouse.internal.check.DistributedTable.ClusterShard;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.settings.SinkSettings;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import dev.hookline.sink.clickhouse.internal.shard.ShardRouter;
import dev.hookline.sink.clickhouse.internal.shard.ShardingKey;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Checks that the sink's URLs match the shards of the target table, and that the sink can compute
 * the shard of each row.
 *
 * @param distributed the definition of the target table if it is a Distributed table; otherwise
 *     empty
 */
record ClusterCheck(
    SinkSettings settings, Optional<DistributedTable> distributed, ShardRouter router) {

  /**
   * Reads the table's definition from the first shard, and retries while that shard is unavailable.
   *
   * @throws TargetValidationException if the URLs do not match the cluster, the sharding key is not
   *     supported, or a view reads the Distributed table
   */
  static ClusterCheck run(SinkSettings settings, List<Shard> shards)
      throws IOException, InterruptedException {
    TargetTable target = settings.target();
    try (ServerConnection server = new ServerConnection(settings.shards().get(0), target)) {
      return TargetCheck.retrying(
          server, target, settings.retries(), () -> runOnce(server, settings, shards));
    }
  }

  private static ClusterCheck runOnce(
      ServerConnection server, SinkSettings settings, List<Shard> shards)
      throws IOException, InterruptedException {
    TargetTable target = settings.target();
    Optional<DistributedTable> found = DistributedTable.read(server, target);
    if (found.isEmpty()) {
      require(
          shards.size() == 1,
          target,
          "endpoint lists several shards, but this is no Distributed table: name that table, or separate replicas with commas");
      return new ClusterCheck(settings, found, row -> shards.get(0));
    }
    DistributedTable table = found.get();
    require(
        table.shards().size() == shards.size(),
        target,
        "cluster '%s' has the shards %s, and endpoint lists %d: list the HTTP URL of each shard in this order, separated by semicolons"
            .formatted(
                table.cluster(),
                table.shards().stream().map(ClusterShard::hosts).toList(),
                shards.size()));
    TableInfo info =
        new SystemTableReader(server, target)
            .table(new TableName(target.database(), target.table()));
    List<TableName> views =
        info.directViews().stream().filter(view -> view.isStrictFor(target)).toList();
    require(
        views.isEmpty(),
        target,
        "the views %s would get no rows, because the sink writes the local tables: let them read %s"
            .formatted(views, table.local()));
    return new ClusterCheck(settings, found, router(table, info, shards));
  }

  private static ShardRouter router(DistributedTable table, TableInfo info, List<Shard> shards)
      throws TargetValidationException {
    List<Integer> weights = table.shards().stream().map(ClusterShard::weight).toList();
    if (shards.size() == 1 || table.isRandom()) {
      return ShardRouter.inTurn(shards, weights);
    }
    require(
        !table.shardingKey().isEmpty(),
        table.local(),
        "its Distributed table has no sharding key: add one, such as rand()");
    Map<String, String> types = new HashMap<>();
    info.columns().forEach((name, column) -> types.put(name, column.type()));
    try {
      ShardingKey key = new ShardingKey(table.local().schema(), types);
      return ShardRouter.byKey(shards, weights, key.compile(table.shardingKey()));
    } catch (IllegalArgumentException e) {
      String problem =
          ("the sink cannot compute its sharding key '%s' (%s): write to a Distributed table whose key is"
                  + " rand(), an integer column that the job computes, or cityHash64 or sipHash64 of columns")
              .formatted(table.shardingKey(), e.getMessage());
      throw new TargetValidationException(info.name().toString(), List.of(problem));
    }
  }

  /** Returns the table into which the sink inserts on each shard. */
  TargetTable local() {
    return distributed.map(DistributedTable::local).orElse(settings.target());
  }

  /**
   * Validates that a shard's URLs are at the right position in the list, that its table is
   * replicated if it has replicas, and that it has the same partition key as the first shard.
   */
  void validate(Shard shard, CheckedConnection connection, CheckedConnection first)
      throws IOException, InterruptedException {
    if (distributed.isEmpty()) {
      return;
    }
    ServerConnection server = connection.server();
    String cluster = distributed.get().cluster();
    List<ClusterShard> seen =
        TargetCheck.retrying(
            server, local(), settings.retries(), () -> DistributedTable.shards(server, cluster));
    // Behind NAT, a server may not recognise itself in any shard.
    List<Integer> own =
        IntStream.rangeClosed(1, seen.size())
            .filter(n -> seen.get(n - 1).isLocal())
            .boxed()
            .toList();
    require(
        own.isEmpty() || own.contains(shard.index() + 1),
        settings.target(),
        "endpoint lists %s as shard %d, but it is shard %s of cluster '%s': change the order"
            .formatted(server.endpoint(), shard.index() + 1, own, cluster));
    TableInfo table = connection.result().table();
    require(
        table.isReplicated() || distributed.get().shards().get(shard.index()).hosts().size() == 1,
        settings.target(),
        "shard %d has several replicas, and the sink writes to one of them: give %s a Replicated engine"
            .formatted(shard.index() + 1, local()));
    require(
        table.partitionKey().equals(first.result().table().partitionKey()),
        settings.target(),
        "%s has another PARTITION BY on shard %d than on shard 1: make them equal"
            .formatted(local(), shard.index() + 1));
  }

  private static void require(boolean condition, TargetTable target, String problem)
      throws TargetValidationException {
    if (!condition) {
      throw new TargetValidationException(target.toString(), List.of(problem));
    }
  }
}
