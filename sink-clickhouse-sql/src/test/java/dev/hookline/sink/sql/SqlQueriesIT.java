package dev.hookline.sink.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries whose rows do not simply fit the table, or replace a row. */
class SqlQueriesIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @RegisterExtension
  static final MiniClusterExtension FLINK =
      new MiniClusterExtension(
          new MiniClusterResourceConfiguration.Builder().setNumberSlotsPerTaskManager(2).build());

  @AutoClose private final SqlSession session = new SqlSession(STACK.clickHouse(), "streaming");

  @ParameterizedTest
  @ValueSource(strings = {"id", "(n, id)"})
  void deletesARowThatLeavesAFilter(String sortingKey) throws Exception {
    create("BIGINT", "Int64", sortingKey);

    session.run(
        "INSERT INTO t SELECT id, COUNT(*) FROM (VALUES (1), (1), (1), (2), (2)) AS ids(id) GROUP BY id HAVING COUNT(*) < 3");

    assertThat(rows()).containsExactly("(2,2)");
  }

  @Test
  void movesARowThatIsSortedByASubcolumn() throws Exception {
    create("ROW<a INT>", "Tuple(a Int32)", "(n.a, id)");

    session.run("INSERT INTO t SELECT 1, ROW(a) FROM (VALUES (1), (2)) AS numbers(a)");

    assertThat(rows()).containsExactly("(1,(2))");
  }

  @Test
  void refusesToUpdateSomeColumnsOfAKey() throws Exception {
    create("BIGINT", "Nullable(Int64)", "id");

    assertThatThrownBy(() -> session.run("INSERT INTO t (id) VALUES (1)"))
        .hasStackTraceContaining("leaves out [n]")
        .hasStackTraceContaining("CoalescingMergeTree");

    session.run("INSERT INTO t (n, id) VALUES (2, 1)");
    assertThat(rows()).containsExactly("(1,2)");
  }

  @Test
  void showsAnInvalidRowOrSkipsIt() throws Exception {
    create("ARRAY<STRING>", "Array(String)", "id");
    String insert =
        "INSERT INTO t %s SELECT id, ARRAY['a', MAX(s)] FROM (VALUES (1, 'b'), (2, CAST(NULL AS STRING))) AS v(id, s) GROUP BY id";

    assertThatThrownBy(() -> session.run(insert.formatted("")))
        .hasStackTraceContaining("row: {id=2, n=[a, null]");

    session.run(insert.formatted("/*+ OPTIONS('sink.skip-invalid-rows' = 'true') */"));
    assertThat(rows()).containsExactly("(1,['a','b'])");
  }

  /** As in the tables of SigNoz and OpenTelemetry. */
  @Test
  void writesATableWithAnUnknownPartitionKeyAndAnInexactView() throws Exception {
    session.clickHouse(
        "CREATE TABLE shop.t (timestamp UInt64, ingest_block UUID) ENGINE = MergeTree PARTITION BY toDate(timestamp / 1000000000) ORDER BY timestamp"
            + SqlSession.WINDOW);
    session.clickHouse(
        "CREATE MATERIALIZED VIEW shop.v ENGINE = Memory AS SELECT timestamp FROM shop.t");
    session.declare("`timestamp` BIGINT, `day` BIGINT");

    session.run(
        """
        INSERT INTO t /*+ OPTIONS('sink.partition-column' = 'day', 'sink.strict-views' = '') */
        SELECT ns, ns / 86400000000000 FROM (VALUES (1), (2), (86400000000000)) AS v(ns)""");

    assertThat(
            session.clickHouse("SELECT uniqExact(_partition_id) FROM shop.t GROUP BY ingest_block"))
        .containsOnly("1");
    assertThat(session.clickHouse("SELECT count() FROM shop.v")).containsExactly("3");
  }

  private void create(String flinkType, String type, String sortingKey) {
    session.clickHouse(
        "CREATE TABLE shop.t (id Int32, n %s, v UInt64, d UInt8, ingest_block UUID) ENGINE = ReplacingMergeTree(v, d) ORDER BY %s"
            .formatted(type, sortingKey + SqlSession.WINDOW));
    session.declare("id INT PRIMARY KEY NOT ENFORCED, n " + flinkType);
  }

  private List<String> rows() {
    return session.clickHouse("SELECT toString((id, n)) FROM shop.t FINAL");
  }
}
