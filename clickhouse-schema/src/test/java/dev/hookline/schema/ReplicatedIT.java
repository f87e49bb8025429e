package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.MutationRunner;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.SqlTemplate;
import dev.hookline.schema.internal.ClusterCheck;
import dev.hookline.schema.internal.MigrationClient;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replicated tables, as far as the embedded engine goes. With its Keeper in memory it creates them,
 * but it cannot write to them. It parses ON CLUSTER, but cannot run it.
 */
class ReplicatedIT {

  private static final String CONFIG =
      """
      <clickhouse>
        <zookeeper><implementation>testkeeper</implementation></zookeeper>
        <macros><replica>a</replica></macros>
        <remote_servers>
          <one><shard>%1$s</shard></one>
          <two><shard>%1$s%2$s</shard></two>
          <sharded><shard>%1$s</shard><shard>%2$s</shard></sharded>
        </remote_servers>
      </clickhouse>"""
          .formatted(
              "<replica><host>127.0.0.1</host><port>1</port></replica>",
              "<replica><host>127.0.0.1</host><port>2</port></replica>");

  private static final String CLOUD_USER =
      """
      <clickhouse>
        <profiles><cloud><cloud_mode>1</cloud_mode></cloud></profiles>
        <users><cloud><password>p</password><profile>cloud</profile></cloud></users>
      </clickhouse>""";

  @TempDir static Path home;

  private static EmbeddedClickHouse server;
  private static ClickHouseClient client;

  @BeforeAll
  static void createTheReplicatedTables() throws IOException {
    Path conf = Files.createDirectories(home.resolve("conf/config.d"));
    Files.writeString(conf.resolve("replicas.xml"), CONFIG);
    Path users = Files.createDirectories(home.resolve("conf/users.d"));
    Files.writeString(users.resolve("cloud.xml"), CLOUD_USER);
    server = EmbeddedClickHouse.startForTests(home);
    client =
        new ClickHouseClient(
            URI.create(server.httpUrl()), server.user(), server.password(), "default");
    run("CREATE DATABASE replicated");
    for (String sql : statements()) {
      if (sql.startsWith("CREATE TABLE")) {
        // ON CLUSTER would give the table its UUID.
        run(sql.replace("ON CLUSTER 'one'", "UUID '" + UUID.randomUUID() + "'"));
      }
    }
    run("CREATE DATABASE plain");
    run("CREATE TABLE plain.schema_migrations (n UInt8) ENGINE = MergeTree ORDER BY n");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void everyStatementIsValidSqlForTheCluster() {
    List<String> all = new ArrayList<>(statements());
    for (String sql :
        List.of(
            "CREATE VIEW IF NOT EXISTS d.v AS (SELECT 1) COMMENT 'c'",
            "CREATE MATERIALIZED VIEW IF NOT EXISTS d.v TO d.t AS (SELECT 1) COMMENT 'c'",
            "ALTER TABLE d.v MODIFY QUERY SELECT 1",
            "CREATE OR REPLACE VIEW d.v AS (SELECT 1) COMMENT 'c'",
            "DROP VIEW IF EXISTS d.`v`",
            "ALTER USER u MODIFY SETTINGS insert_quorum = 'auto'")) {
      all.add(ClusterDdl.rewrite(sql, "one"));
    }
    for (String sql : all) {
      Sql format = Sql.of("SELECT formatQuerySingleLine({sql:String})").bind("sql", sql);
      // Replication copies inserted rows, so an INSERT runs on one replica.
      assertThat(client.text(format, "TSVRaw")).containsPattern("^INSERT | ON CLUSTER one");
    }
    assertThatThrownBy(() -> ClusterDdl.rewrite("RENAME TABLE a TO b", "one"))
        .hasMessageContaining("cannot rewrite");
  }

  @Test
  void everyTableIsReplicatedAndKeepsItsVersionAndWindow() {
    String tables = "FROM system.tables WHERE database = 'replicated'";
    assertThat(run("SELECT DISTINCT engine " + tables)).isEqualTo("ReplicatedReplacingMergeTree");
    assertThat(run("SELECT engine_full " + tables)).doesNotContain("non_replicated");
    assertThat(run("SELECT engine_full " + tables + " AND name = 'normalized_events'"))
        .contains("'{replica}', version)", " replicated_deduplication_window = 10000,");
    assertThat(run("SELECT engine_full " + tables + " AND name = 'pull_requests'"))
        .contains(" replicated_deduplication_window = 0,");
    assertThat(
            ClusterDdl.rewrite(
                "CREATE TABLE IF NOT EXISTS d.t (n UInt8) ENGINE = ReplacingMergeTree(version, is_deleted)",
                "one"))
        .endsWith("'{replica}', version, is_deleted)");
  }

  /** ClickHouse validates an ALTER before it finds that it cannot write to the table. */
  @Test
  void theNewSortingKeyOfTheAccountsIsValidForAReplicatedTable() {
    String alter =
        statements().stream()
            .filter(sql -> sql.startsWith("ALTER TABLE replicated.accounts"))
            .findFirst()
            .orElseThrow()
            .replace("ON CLUSTER 'one'", "");

    assertThatThrownBy(() -> run(alter)).hasMessageContaining("TABLE_IS_READ_ONLY");
    assertThatThrownBy(() -> run(alter.replace("account_id, key_login)", "account_id, login)")))
        .hasMessageContaining("BAD_ARGUMENTS");
  }

  @Test
  void theRuleOfADeletionIsValidForAReplicatedTable() {
    Instant day = Instant.parse("2024-01-01T00:00:00Z");
    Deletion cutOff =
        new Deletion(UUID.randomUUID(), Deletion.Kind.BEFORE, "a", "", day, 0, day, day);
    String rule =
        new DeletedRows("replicated", List.of(cutOff)).byRule(DeletedRows.Columns.REJECTS);

    assertThatThrownBy(() -> run("ALTER TABLE replicated.rejected_events DELETE WHERE " + rule))
        .hasMessageContaining("Cannot assign mutation");
  }

  @Test
  void theSettingCannotBeSwitchedOnOrOffLater() {
    assertThatThrownBy(new Migrator(settings("plain", "one"))::migrate)
        .hasMessageContainingAll("not replicated", "hookline recover --backup latest");
    assertThatThrownBy(new Migrator(settings("replicated", ""))::migrate)
        .hasMessageContaining("set clickhouse.cluster");
  }

  @Test
  void clickHouseCloudIsRefused() {
    assertThatThrownBy(new Migrator(MigrationSettings.of(client.url(), "cloud", "p", "p"))::migrate)
        .hasMessageContaining("Shared engines of ClickHouse Cloud are not supported");
  }

  @Test
  void theCheckGoesOnAfterAProblemAndChangesNothing() {
    assertThat(new Migrator(settings("plain", "one")).check())
        .satisfiesExactly(
            problem -> assertThat(problem).contains("not replicated"),
            problem -> assertThat(problem).contains("reading schema_migrations"));
    assertThat(new Migrator(settings("absent", "")).check()).isEmpty();
    assertThat(run("EXISTS DATABASE absent")).isEqualTo("0");
  }

  @Test
  void theClusterMustBeOneShardWhoseServersHaveAllTables() {
    assertThatThrownBy(check("misspelt")::beforeMigration).hasMessageContaining("has 0 shards");
    assertThatThrownBy(check("sharded")::beforeMigration).hasMessageContaining("has 2 shards");
    check("two").beforeMigration();
    check("one").afterMigration();
    assertThatThrownBy(check("two")::afterMigration).hasMessageContaining("has 1 replicas");
  }

  @Test
  void aLocalTableOfAReplicatedOneHasItsKeysAndTakesRows() {
    ClickHouseClient replicated = in("replicated");
    Replicas.createLocalTable(replicated, "staged", "normalized_events");
    run("INSERT INTO replicated.staged (org) VALUES ('acme')");

    assertThat(run("SHOW CREATE TABLE replicated.staged"))
        .contains("= ReplacingMergeTree(version)", "toYYYYMM(payload_time)", "by_ingest_block");
    run("DROP TABLE replicated.staged SYNC");
    String replicatedTables =
        "SELECT name FROM system.tables WHERE database = currentDatabase() AND startsWith(engine, 'Replicated')";
    assertThat(replicated.text(replicatedTables, "TSV")).isNotEmpty();
    assertThat(in("plain").text(replicatedTables, "TSV")).isEmpty();
  }

  @Test
  void deletesByHashWithoutNamingAnotherTableInAMutation() {
    run("CREATE TABLE plain.t (n UInt32, s Nullable(String)) ENGINE = MergeTree ORDER BY n");
    run("INSERT INTO plain.t SELECT number, NULL FROM numbers(12000)");

    Replicas.deleteByHash(
        in("plain"), "t", "all", "n IN (SELECT number * 2 FROM numbers(6000))", "");

    assertThat(run("SELECT count(), sum(n % 2) FROM plain.t")).isEqualTo("6000\t6000");
    assertThat(
            run(
                "SELECT count(), countIf(command LIKE '%SELECT%') FROM system.mutations WHERE table = 't'"))
        .isEqualTo("2\t0");
  }

  @Test
  void aMutationWithoutProgressNamesItsPartAndTheWayOut() {
    run("CREATE TABLE plain.stalled (n UInt8) ENGINE = MergeTree ORDER BY n");
    try {
      run("INSERT INTO plain.stalled VALUES (1)");
      run("SYSTEM STOP MERGES plain.stalled");
      // So the part is pending, however late the watched statement arrives.
      run("ALTER TABLE plain.stalled DELETE WHERE n = 2 SETTINGS mutations_sync = 0");
      MutationRunner runner =
          new MutationRunner(in("plain"), "stalled").withMaxIdle(Duration.ofSeconds(1));

      assertThatThrownBy(() -> runner.delete(Sql.of("n = 1")))
          .hasMessageContainingAll("all_1_1_0", "SYSTEM RESTART REPLICA plain.stalled");
    } finally {
      run("DROP TABLE plain.stalled");
    }
  }

  @Test
  void oneMutationCoversSeveralPartitionsAndOnlyOurOwnFailureIsKilled() {
    run("CREATE TABLE plain.months (n UInt8) ENGINE = MergeTree PARTITION BY n ORDER BY n");
    run("INSERT INTO plain.months VALUES (1), (2), (3)");
    MutationRunner runner = new MutationRunner(in("plain"), "months");
    String mutations = "SELECT count() FROM system.mutations WHERE table = 'months'";
    try {
      assertThatThrownBy(() -> runner.delete(Sql.of("throwIf(n = 3, 'broken')")))
          .hasMessageContaining("broken");
      assertThat(run(mutations)).isEqualTo("0");

      runner.in(List.of("1", "3")).delete(Sql.of("true"));
      assertThat(run("SELECT n FROM plain.months")).isEqualTo("2");
      assertThat(run(mutations)).isEqualTo("1");

      run("ALTER TABLE plain.months DELETE WHERE throwIf(n = 2) SETTINGS mutations_sync = 0");
      assertThatThrownBy(() -> runner.delete(Sql.of("true"))).hasMessageContaining("keeps failing");
      assertThat(run(mutations)).isEqualTo("2");
    } finally {
      run("DROP TABLE plain.months");
    }
  }

  @Test
  void waitsForAnInsertThatIsRunning() {
    run("CREATE TABLE plain.slow (n UInt8) ENGINE = MergeTree ORDER BY n");
    var insert =
        CompletableFuture.runAsync(() -> run("INSERT INTO `plain`.`slow` (n) SELECT sleep(2)"));
    String running = "SELECT 1 FROM system.processes WHERE query_kind = 'Insert'";
    await().atMost(Duration.ofMinutes(1)).until(() -> insert.isDone() || !run(running).isEmpty());

    Replicas.awaitRunningInserts(in("plain"), List.of("slow"));

    assertThat(run("SELECT count() FROM plain.slow")).isEqualTo("1");
  }

  private static List<String> statements() {
    SqlTemplate template = new SqlTemplate().identifier("database", "replicated");
    for (String user : List.of("job", "writer", "auditor", "analyst", "builder")) {
      template = template.text(user + "_password_sha256", "0".repeat(64));
    }
    return Schema.pipeline().migrations().stream()
        .flatMap(migration -> migration.statements().stream())
        .map(template::fill)
        .map(sql -> ClusterDdl.rewrite(sql, "one"))
        .toList();
  }

  private static ClusterCheck check(String cluster) {
    MigrationSettings settings = settings("replicated", cluster);
    return new ClusterCheck(new MigrationClient(settings), settings);
  }

  private static MigrationSettings settings(String database, String cluster) {
    return new MigrationSettings(
        client.url(),
        server.user(),
        server.password(),
        database,
        "",
        "",
        "",
        "",
        Duration.ofMinutes(1),
        cluster);
  }

  private static ClickHouseClient in(String database) {
    return new ClickHouseClient(client.url(), server.user(), server.password(), database);
  }

  private static String run(String sql) {
    return client.text(sql, "TSVRaw").strip();
  }
}
