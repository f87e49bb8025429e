package dev.hookline.sink.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.table.api.TableEnvironment;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An INSERT that cannot be exact fails before its job starts, with the way out. */
class SqlValidationIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @AutoClose private final SqlSession session = new SqlSession(STACK.clickHouse(), "streaming");

  private static final String COLUMNS = "id INT, amount DECIMAL(9, 2)";
  private static final String KEY = ", PRIMARY KEY (id) NOT ENFORCED";
  private static final String APPENDING = "MergeTree ORDER BY id";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MergeTree ORDER BY id | needs ReplacingMergeTree(version, is_deleted)
          ReplacingMergeTree(v) ORDER BY id | needs ReplacingMergeTree(version, is_deleted)
          ReplacingMergeTree(written, d) ORDER BY id | with a UInt64 version
          ReplacingMergeTree(v, d) ORDER BY amount | must list each column of the PRIMARY KEY [id]
          ReplacingMergeTree(v, d) ORDER BY intDiv(id, 2) | must list each column
          ReplacingMergeTree(v, d) ORDER BY (amount, greatest(1, id, 2)) | must list each column
          ReplacingMergeTree(v, d) ORDER BY (id, ingest_block) | would miss the old row
          ReplacingMergeTree(v, d) ORDER BY id PARTITION BY toDate(written) | would miss the old row
          """)
  void refusesATableThatCannotHoldAChangelog(String engine, String reason) {
    create(engine);
    session.declare(COLUMNS + KEY);

    assertThatThrownBy(() -> plan("INSERT INTO t VALUES (1, 2)"))
        .rootCause()
        .hasMessageContainingAll(reason, "CREATE TABLE `shop`.`t`");
  }

  @ParameterizedTest
  @ValueSource(strings = {"id", "(id)", "tuple(id)", "(amount, id)", "(abs(amount), id)"})
  void findsThePrimaryKeyInEachFormOfOrderBy(String sortingKey) {
    create("ReplacingMergeTree(v, d) ORDER BY " + sortingKey);
    session.declare(COLUMNS + KEY);

    assertThat(plan("INSERT INTO t VALUES (1, 2)")).contains("Row versions");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"amount STRING", "amount DECIMAL(9, 3)", "amount DOUBLE", "`new one` INT"})
  void theStatementInTheErrorFixesAColumn(String column) {
    create(APPENDING);
    session.declare("id INT, " + column);
    String insert = "INSERT INTO t (id) VALUES (1)";

    assertThatThrownBy(() -> plan(insert))
        .rootCause()
        .satisfies(
            error -> session.clickHouse(error.getMessage().replaceFirst(".*ALTER", "ALTER")));

    assertThat(plan(insert)).contains("clickhouse-shop.t");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          INSERT INTO t SELECT id, SUM(id) FROM endless GROUP BY id | add PRIMARY KEY
          INSERT INTO t SELECT id, id FROM endless | set execution.checkpointing.interval
          SELECT * FROM t | this connector only writes
          INSERT INTO t /*+ OPTIONS('url' = 'http://a:8123,b:8123') */ VALUES (1, 2) | with commas between replicas
          INSERT INTO t /*+ OPTIONS('password' = 'wrong') */ VALUES (1, 2) | Check 'url', 'username'
          INSERT INTO t /*+ OPTIONS('sink.delivery-guarantee' = 'none') */ VALUES (1, 2) | or 'at-least-once'
          INSERT INTO t /*+ OPTIONS('properties.async_insert' = '1') */ VALUES (1, 2) | IllegalArgumentException
          """)
  void refusesAStatement(String statement, String reason) {
    create(APPENDING);
    session.declare(COLUMNS);
    session.flink().executeSql("CREATE TABLE endless (id INT) WITH ('connector' = 'datagen')");

    assertThatThrownBy(() -> plan(statement)).hasStackTraceContaining(reason);
  }

  @ParameterizedTest
  @CsvSource({"streaming, false", "batch, true"})
  void aJobWithoutCheckpointsNeedsADirectory(String runtimeMode, boolean hasInterval) {
    create(APPENDING);
    TableEnvironment flink =
        TableEnvironment.create(
            Configuration.fromMap(Map.of("execution.runtime-mode", runtimeMode)));
    if (hasInterval) {
      flink.getConfig().set("execution.checkpointing.interval", "1s");
    }
    flink.executeSql(session.declaration(COLUMNS));
    String insert = "EXPLAIN JSON_EXECUTION_PLAN INSERT INTO t /*+ OPTIONS(%s) */ VALUES (1, 2)";

    assertThatThrownBy(() -> flink.executeSql(insert.formatted("'sink.uid' = 'a'")))
        .hasStackTraceContaining("sink.blocks-directory");
    flink.executeSql(insert.formatted("'sink.blocks-directory' = 'file:///blocks'"));
    flink.executeSql(insert.formatted("'sink.delivery-guarantee' = 'at-least-once'"));
  }

  @Test
  void namesTheTypesThatItWrites() {
    create(APPENDING);
    session.clickHouse("ALTER TABLE shop.t ADD COLUMN j JSON(a Date)");
    session.declare("id INT, j STRING");

    assertThatThrownBy(() -> plan("INSERT INTO t VALUES (1, '{}')"))
        .rootCause()
        .hasMessageContainingAll("column 'j'", "does not support 'a Date'")
        .hasMessageNotContaining("change its type in Flink");
  }

  @Test
  void appliesTheRulesOfTheSink() {
    create("SummingMergeTree ORDER BY id");
    session.declare(COLUMNS);

    assertThatThrownBy(() -> plan("INSERT INTO t VALUES (1, 2)"))
        .rootCause()
        .hasMessageContaining("EXACTLY_ONCE needs a plain MergeTree");
    assertThat(
            plan(
                "INSERT INTO t /*+ OPTIONS('sink.delivery-guarantee' = 'at-least-once') */ VALUES (1, 2)"))
        .doesNotContain("Committer");
  }

  @Test
  void twoInsertsOfOneJobNeedTwoUids() {
    create(APPENDING);
    session.declare(COLUMNS);
    String both =
        "STATEMENT SET BEGIN INSERT INTO t VALUES (1, 2); INSERT INTO t /*+ OPTIONS(%s) */ VALUES (3, 4); END";

    assertThatThrownBy(() -> plan(both.formatted("'sink.parallelism' = '1'")))
        .hasStackTraceContaining("'sink.uid' = 'second'");
    assertThat(plan(both.formatted("'sink.uid' = 'second'"))).contains("clickhouse-second");
  }

  private void create(String engine) {
    session.clickHouse(
        "CREATE TABLE shop.t (id Int32, amount Decimal(9, 2), written DateTime DEFAULT now(), v UInt64, d UInt8, ingest_block UUID) ENGINE = "
            + engine
            + SqlSession.WINDOW);
  }

  /** Builds the job's graph, and returns its description. */
  private String plan(String statement) {
    return session
        .flink()
        .executeSql("EXPLAIN JSON_EXECUTION_PLAN " + statement)
        .collect()
        .next()
        .toString();
  }
}
