package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.sink.clickhouse.SinkHarness.Checkpoint;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users and replicas with which a search for a block would give a wrong result. */
class ServerSetupIT {
  private static final String CONFIG =
      """
      <clickhouse>
        <zookeeper><implementation>testkeeper</implementation></zookeeper>
        <macros><shard>%d</shard></macros>
      </clickhouse>""";

  private static final String USERS =
      """
      <clickhouse>
        <profiles><odd>
          <final>1</final><use_query_cache>1</use_query_cache><limit>1</limit><offset>1</offset>
          <max_rows_to_read>1</max_rows_to_read><read_overflow_mode>break</read_overflow_mode>
          <force_primary_key>1</force_primary_key><additional_table_filters>{'shop.t': 'n = 0'}</additional_table_filters>
        </odd></profiles>
        <users>
          <odd><password>p</password><profile>odd</profile></odd>
          <restricted>
            <password>p</password><profile>default</profile>
            <databases><shop><secret><filter>n = 0</filter></secret></shop></databases>
          </restricted>
        </users>
      </clickhouse>""";

  private static final List<EmbeddedClickHouse> ENGINES = new ArrayList<>();
  private static final List<TestServer> SERVERS = new ArrayList<>();
  @TempDir static Path homes;

  @BeforeAll
  static void start() throws IOException {
    for (int shard = 0; shard < 2; shard++) {
      Path home = homes.resolve("shard-" + shard);
      Files.writeString(
          Files.createDirectories(home.resolve("conf/config.d")).resolve("keeper.xml"),
          CONFIG.formatted(shard));
      Files.writeString(
          Files.createDirectories(home.resolve("conf/users.d")).resolve("users.xml"), USERS);
      ENGINES.add(EmbeddedClickHouse.startForTests(home));
      SERVERS.add(new TestServer(ENGINES.get(shard), "shop"));
    }
  }

  @AfterAll
  static void stop() {
    try {
      SERVERS.forEach(TestServer::close);
    } finally {
      ENGINES.forEach(EmbeddedClickHouse::close);
    }
  }

  @Test
  void theProfileChangesNoSearch() throws Exception {
    ExactTable table = ExactTable.create(SERVERS.get(0), "t");
    Checkpoint savepoint;
    try (SinkHarness sink = SinkHarness.start(sink("odd", "t"))) {
      // With FINAL, the later blocks hide the earlier ones.
      sink.write(0, 300);
      sink.write(0, 300);
      savepoint = sink.barrier(1);
      sink.complete(1);
    }

    SinkHarness.restore(sink("odd", "t"), savepoint).close();
    assertThat(table.rows()).isEqualTo(600);
    table.assertExactWithFinalAndViewCount(300, 600);
  }

  @Test
  void aRowPolicyIsRefusedWithAndWithoutRows() {
    ExactTable table = ExactTable.create(SERVERS.get(0), "secret");
    ClickHouseSink<Long> sink = sink("restricted", "secret").build();

    assertThatThrownBy(sink::validateTarget).hasMessageContaining("a row policy hides rows");
    table.run("INSERT INTO $t (n) VALUES (1)");
    assertThatThrownBy(sink::validateTarget).hasMessageContaining("a row policy hides rows");
  }

  @Test
  void replicasMustHaveOneKeeperPath() throws Exception {
    replicated("mirrored", "/mirrored").validateTarget();

    assertThatThrownBy(replicated("sharded", "/{shard}/sharded")::validateTarget)
        .hasMessageContainingAll("/0/sharded", "/1/sharded", "semicolons");
  }

  private static ClickHouseSink<Long> replicated(String table, String path) {
    for (TestServer server : SERVERS) {
      server.run(
          "CREATE TABLE $db.%s (n UInt64, at DateTime64(3, 'UTC'), v Int64, p String, ingest_block UUID) ENGINE = ReplicatedMergeTree('%s', '{shard}') PARTITION BY toYYYYMM(at) ORDER BY n"
              .formatted(table, path));
    }
    return sink("restricted", table)
        .endpoint(ENGINES.get(0).httpUrl() + "," + ENGINES.get(1).httpUrl())
        .build();
  }

  private static ClickHouseSinkBuilder<Long> sink(String user, String table) {
    return ExactTable.sink(ENGINES.get(0).httpUrl(), "p", "shop", table)
        .user(user)
        .retryBudget(Duration.ofSeconds(30));
  }
}
