package dev.hookline.sink.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.apache.flink.types.Row;
import org.apache.flink.types.RowKind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deletes that carry only their primary key. {@link SqlTypesIT} tries each type. */
class KeyOnlyDeletesIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @RegisterExtension
  static final MiniClusterExtension FLINK =
      new MiniClusterExtension(
          new MiniClusterResourceConfiguration.Builder().setNumberSlotsPerTaskManager(2).build());

  @AutoClose private final SqlSession session = new SqlSession(STACK.clickHouse(), "streaming");

  private static final String INSERT = "INSERT INTO t SELECT * FROM changes";
  private static final String SKIPPING =
      "INSERT INTO t /*+ OPTIONS('sink.skip-invalid-rows' = 'true') */ SELECT * FROM changes";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Int32 | ORDER BY (n, id)
          Nullable(Int32) | ORDER BY (n, id)
          Int32 | ORDER BY id PARTITION BY n
          """)
  void aRowThatTheJobHasNotWrittenNeedsItsPosition(String type, String keys) throws Exception {
    create("n " + type, keys);
    session.clickHouse("INSERT INTO shop.t (id, n) VALUES (1, 71)");
    session.declareChanges(delete(1, null), Row.of(2, 72), Row.of(3, 73), delete(2, null));

    assertThatThrownBy(() -> session.run(INSERT))
        .rootCause()
        .hasMessageContainingAll("column 'n'", "REPLICA IDENTITY FULL", "ORDER BY", "id=1");

    session.run(SKIPPING);
    assertThat(ids()).containsExactly("1", "3");

    session.declareChanges(delete(1, 71));
    session.run(INSERT);
    assertThat(ids()).containsExactly("3");
  }

  /** For a column that is NOT NULL, a source may send an empty value instead of null. */
  @Test
  void aDeleteKeepsTheValuesThatFitAndReplacesTheOthers() throws Exception {
    create("n UInt8", "ORDER BY id");
    session.declareChanges(Row.of(1, 71), Row.of(2, 72), delete(1, -1), delete(2, 72));

    session.run(SKIPPING);

    assertThat(ids()).isEmpty();
    assertThat(session.clickHouse("SELECT n FROM shop.t WHERE d ORDER BY id"))
        .containsExactly("0", "72");
  }

  /** With a time in 1970, the row that marks the delete would expire before the deleted row. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n Int32 | toDateTime(n) + INTERVAL 1 DAY
          n Int32, `its day` Date MATERIALIZED toDate(toDateTime(n)) | `its day` + INTERVAL 1 DAY
          """)
  void aDeleteNeedsTheColumnsOfATtl(String columns, String ttl) {
    create(columns, "ORDER BY id TTL " + ttl);
    session.declareChanges(Row.of(1, 2_100_000_000), delete(1, null));

    assertThatThrownBy(() -> session.run(INSERT))
        .rootCause()
        .hasMessageContainingAll("column 'n'", "TTL", "REPLICA IDENTITY FULL");
  }

  @Test
  void aDeleteNeedsNoColumnOfATtlThatKeepsTheRows() throws Exception {
    create("n Int32", "ORDER BY id TTL toDateTime(n) + INTERVAL 1 DAY RECOMPRESS CODEC(ZSTD(1))");
    session.declareChanges(Row.of(1, 71), Row.of(2, 72), delete(1, null));

    session.run(INSERT);

    assertThat(ids()).containsExactly("2");
  }

  private static Row delete(int id, Integer n) {
    return Row.ofKind(RowKind.DELETE, id, n);
  }

  private void create(String columns, String clauses) {
    session.clickHouse(
        "CREATE TABLE shop.t (id Int32, %s, v UInt64, d UInt8, ingest_block UUID) ENGINE = ReplacingMergeTree(v, d) %s, allow_nullable_key = 1"
            .formatted(columns, clauses + SqlSession.WINDOW));
    session.declare("id INT PRIMARY KEY NOT ENFORCED, n INT");
  }

  private List<String> ids() {
    return session.clickHouse("SELECT id FROM shop.t FINAL ORDER BY id");
  }
}
