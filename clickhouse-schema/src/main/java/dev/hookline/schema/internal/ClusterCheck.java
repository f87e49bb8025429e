package dev.hookline.schema.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.schema.MigrationException;
import dev.hookline.schema.MigrationSettings;
import java.util.List;

/** Compares the setting {@code clickhouse.cluster} with the server and the database. */
public final class ClusterCheck {

  private static final String GUIDE = "docs/install/servers.md#replicated-clickhouse";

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
  public void before() {
    String sql =
        "SELECT engine FROM system.tables WHERE database = '%s' AND name = 'schema_migrations'";
    for (JsonNode row : client.run(sql.formatted(database), "looking for schema_migrations")) {
      boolean isReplicated = row.get(0).asText().startsWith("Replicated");
      if (isReplicated && cluster.isEmpty()) {
        throw new MigrationException(
            "%s has replicated tables: set clickhouse.cluster (HOOKLINE_CLICKHOUSE_CLUSTER) to the name of their cluster"
                .formatted(database));
      } else if (!isReplicated && !cluster.isEmpty()) {
        throw new MigrationException(
            ("clickhouse.cluster is '%s', but %s has tables that are not replicated, and migrate does"
                    + " not convert them. Remove the setting. Or run 'hookline backup', and then"
                    + " 'hookline recover --backup latest' on an empty cluster: see %s")
                .formatted(cluster, database, GUIDE));
      }
    }
    if (!cluster.isEmpty()) {
      long shards = count("uniqExact(shard_num)");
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
   * @throws MigrationException if one does
   */
  public void after() {
    if (cluster.isEmpty()) {
      return;
    }
    long servers = count("count()");
    // Staging tables have 12 hex digits in their names, and belong to one server.
    String sql =
        """
        SELECT table, total_replicas FROM system.replicas
        WHERE database = '%s' AND total_replicas < %d AND NOT match(table, '_[0-9a-f]{12}_')
        ORDER BY table""";
    List<JsonNode> tables = client.run(sql.formatted(database, servers), "counting the replicas");
    if (!tables.isEmpty()) {
      throw new MigrationException(
          "%s.%s has %s replicas, but the cluster '%s' has %d servers. Start the others, or add the table to them: see %s"
              .formatted(
                  database,
                  tables.get(0).get(0).asText(),
                  tables.get(0).get(1).asText(),
                  cluster,
                  servers,
                  GUIDE));
    }
  }

  private long count(String aggregate) {
    String sql =
        "SELECT %s FROM system.clusters WHERE cluster = '%s'".formatted(aggregate, cluster);
    return client.run(sql, "reading system.clusters").get(0).get(0).asLong();
  }
}
