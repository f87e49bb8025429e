package dev.hookline.sink.clickhouse.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TestServer;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.TestBlocks;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Written;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A merge removes all rows of a block before the sink looks for them. */
class MergedRowsIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final TableSchema SCHEMA = TableSchema.of(Column.of("v", "Int8"));

  /** The three blocks have one row each, of the same key. The second one loses its response. */
  @ParameterizedTest
  @CsvSource({
    "ReplacingMergeTree, 3, 3",
    "SummingMergeTree, 3, 3",
    "CollapsingMergeTree(v), 1, 1",
    "'VersionedCollapsingMergeTree(v, k)', 1, 1",
    "CoalescingMergeTree, 3, 3"
  })
  void aBlockThatAMergeHasAbsorbedIsNotWrittenAgain(String engine, int last, long sum)
      throws Exception {
    try (TestServer server = new TestServer(STACK.clickHouse());
        FaultyProxy proxy = FaultyProxy.to(STACK.clickHouse().port());
        ServerConnection connection =
            server.connection(server.target("t", SCHEMA, ""), proxy.httpUrl())) {
      server.run(
          "CREATE TABLE $db.t (k UInt8, v Int8, ingest_block UUID) ENGINE = %s ORDER BY k SETTINGS non_replicated_deduplication_window = 10"
              .formatted(engine));
      // The uptime is in whole seconds, and must show that the server is older than the blocks.
      await().atMost(Duration.ofMinutes(2)).until(() -> server.number("SELECT uptime()") > 2);
      SealedBlock repeated = block(1);
      VerifyingInserter inserter =
          new VerifyingInserter(connection, seen -> {}, DeliveryMode.AT_LEAST_ONCE, 0);
      assertThat(TestBlocks.insert(connection, block(-1))).isEqualTo(new Written());
      proxy.dropResponse(repeated.token().toString());
      assertThat(inserter.insert(repeated)).isInstanceOf(Failed.class);
      assertThat(TestBlocks.insert(connection, block(last))).isEqualTo(new Written());
      server.run("OPTIMIZE TABLE $db.t FINAL");
      assertThat(connection.contains(repeated)).isFalse();

      assertThat(inserter.insert(repeated)).isEqualTo(new Written());

      assertThat(server.number("SELECT sum(v) FROM $db.t")).isEqualTo(sum);
    }
  }

  private static SealedBlock block(int value) {
    return TestBlocks.of(SCHEMA, List.of(value), (v, row) -> row.integer("v", v));
  }
}
