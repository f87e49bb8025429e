package dev.hookline.schema.internal;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigrationException;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Schema;
import java.util.List;

/** Compares the setting {@code clickhouse.cluster} with the server and the database. */
public final class ClusterCheck {

  private static final String GUIDE = "docs/install/replicated-clickhouse.md";

  private record Topology(long shards, long servers) {}

  private record Replicated(String table, long totalReplicas) {}

  private final MigrationClient client;
  private final String database;
  private final String cluster;

  /** Creates a check of the settings' database. */
  public ClusterCheck(MigrationClient client, MigrationSettings settings) {
    this.client = client;
    this.database = settings.database();
    this.cluster = settings.cluster();
  }

  /**
   * Checks what must hold before a statement runs.
   *
   * @throws MigrationException if the database was created with the other kind of tables, or the
   *     cluster is not one shard
   */
  public void beforeMigration() {
    MigrationLog.engine(client, Schema.LOG).ifPresent(this::validateEngine);
    if (!cluster.isEmpty()) {
      long shards = topology().shards();
      if (shards != 1) {
        throw new MigrationException(
            "clickhouse.cluster: '%s' has %d shards in system.clusters; name a cluster with exactly one"
                .formatted(cluster, shards));
      }
    }
  }

  /**
   * Checks that no table lacks a replica. ON CLUSTER does not reach a server that was added later.
   *
   * @throws MigrationException if a table lacks a replica
   */
  public void afterMigration() {
    if (cluster.isEmpty()) {
      return;
    }
    long servers = topology().servers();
    // Staging tables have 12 hex digits in their names, and belong to one server.
    Sql incompleteTables =
        Sql.of(
                """
                SELECT table, total_replicas FROM system.replicas
                WHERE database = {database:String} AND total_replicas < {servers:UInt32}
                    AND NOT match(table, '_[0-9a-f]{12}_')
                ORDER BY table""")
            .bind("servers", servers);
    List<Replicated> tables =
        client.query(incompleteTables, Replicated.class, "counting the replicas");
    if (!tables.isEmpty()) {
      Replicated table = tables.get(0);
      throw new MigrationException(
          "%s.%s has %s replicas, but the cluster '%s' has %d servers. Start the other servers, or add the table to them: see %s"
              .formatted(database, table.table(), table.totalReplicas(), cluster, servers, GUIDE));
    }
  }

  /**
   * Refuses the engines that replicate by themselves. A Replicated database would get tables
   * without replicas, and a restore would skip Shared tables.
   *
   * @throws MigrationException if the database has such an engine, or would get it
   */
  public void refuseUnsupportedEngines() {
    Sql engines =
        Sql.of(
            """
            SELECT engine FROM system.databases WHERE name = {database:String} AND engine IN ('Replicated', 'Shared')
            UNION ALL SELECT engine FROM system.tables WHERE database = {database:String} AND startsWith(engine, 'Shared')
            UNION ALL SELECT 'Shared' FROM system.settings WHERE name = 'cloud_mode' AND value = '1'""");
    List<String> found = client.query(engines, String.class, "reading the engines");
    if (found.stream().anyMatch(engine -> engine.startsWith("Shared"))) {
      throw new MigrationException(
          "the Shared engines of ClickHouse Cloud are not supported. Set clickhouse.url (HOOKLINE_CLICKHOUSE) to another server");
    }
    if (!found.isEmpty()) {
      throw new MigrationException(
          ("the database %s has the engine Replicated, but Hookline needs Atomic. If it is empty,"
                  + " drop it, and set clickhouse.cluster. Otherwise move its data with a backup: see %s")
              .formatted(database, GUIDE));
    }
  }

  private void validateEngine(String engine) {
    boolean isReplicated = engine.startsWith("Replicated");
    if (isReplicated && cluster.isEmpty()) {
      throw new MigrationException(
          "%s has replicated tables: set clickhouse.cluster (HOOKLINE_CLICKHOUSE_CLUSTER) to the name of their cluster"
              .formatted(database));
    }
    if (!isReplicated && !cluster.isEmpty()) {
      throw new MigrationException(
          ("clickhouse.cluster is '%s', but %s has tables that are not replicated, and migrate does"
                  + " not convert them. Remove the setting. Or run 'hookline backup', and then"
                  + " 'hookline recover --backup latest' on an empty cluster: see %s")
              .formatted(cluster, database, GUIDE));
    }
  }

  private Topology topology() {
    Sql counts =
        Sql.of(
            "SELECT uniqExact(shard_num) AS shards, count() AS servers FROM system.clusters WHERE cluster = {cluster:String}");
    return client
        .query(counts.bind("cluster", cluster), Topology.class, "reading system.clusters")
        .get(0);
  }
}
