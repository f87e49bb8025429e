package dev.hookline.sink.sql;

import static org.assertj.core.api.Assertions.assertThat;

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

/** Queries whose changes do not simply replace a row. */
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
