package dev.hookline.sink.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.table.api.TableConfig;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A Flink table that has fewer columns than the table in ClickHouse. */
class OmittedColumnsIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @RegisterExtension
  static final MiniClusterExtension FLINK =
      new MiniClusterExtension(
          new MiniClusterResourceConfiguration.Builder().setNumberSlotsPerTaskManager(2).build());

  @AutoClose private final SqlSession session = new SqlSession(STACK.clickHouse(), "streaming");

  private static final String KEYED = "id INT PRIMARY KEY NOT ENFORCED, name STRING";
  private static final String INSERT = "INSERT INTO t VALUES (1, 'new')";

  @BeforeEach
  void createTable() {
    session.clickHouse(
        """
        CREATE TABLE shop.t (id Int32, name String, age Nullable(Int32), city String,
          plan String DEFAULT 'free', size UInt64 MATERIALIZED length(name), label String ALIAS upper(name),
          raw String EPHEMERAL, v UInt64, d UInt8, ingest_block UUID)
        ENGINE = ReplacingMergeTree(v, d) ORDER BY id"""
            + SqlSession.WINDOW);
    session.clickHouse("INSERT INTO shop.t (id, name, age, city) VALUES (1, 'old', 41, 'Oslo')");
  }

  @Test
  void thePlannerNamesTheColumnsThatAnUpdateWouldReset() {
    session.declare(KEYED);

    assertThatThrownBy(() -> session.flink().explainSql(INSERT))
        .rootCause()
        .hasMessageContainingAll(
            "Flink's table lacks [age, city]", "DEFAULT", "'sink.reset-columns' = 'age;city'");
  }

  @Test
  void aDefaultOrTheOptionAllowsAColumn() throws Exception {
    session.declare(KEYED);
    String insert = "INSERT INTO t /*+ OPTIONS('sink.reset-columns' = 'age') */ VALUES (1, 'new')";
    assertThatThrownBy(() -> session.run(insert)).hasStackTraceContaining("lacks [city]");

    session.clickHouse("ALTER TABLE shop.t MODIFY COLUMN city DEFAULT 'unknown'");
    session.run(insert);

    assertThat(rows()).containsExactly("('new',NULL,'unknown')");
  }

  /** Flink would write NULL, and not the DEFAULT. */
  @Test
  void aColumnListCannotOmitAColumnWithADefault() {
    session.declare(KEYED + ", age INT, city STRING, `plan` STRING");

    assertThatThrownBy(
            () ->
                session
                    .flink()
                    .explainSql("INSERT INTO t (id, name, age, city) VALUES (1, 'a', 2, 'b')"))
        .hasStackTraceContaining("leaves out [plan]");
  }

  @Test
  void aTableWithoutAPrimaryKeyMayOmitColumns() throws Exception {
    session.declare("id INT, name STRING");

    session.run("INSERT INTO t VALUES (2, 'new')");

    assertThat(rows()).containsExactly("('old',41,'Oslo')", "('new',NULL,'')");
  }

  /** Such an application plans its job again after each failover of the JobManager. */
  @Test
  void thePlannerLeavesAnApplicationWithHighAvailabilityToTheCheckAtItsStart() {
    session.declare(KEYED);
    session.flink().getConfig().set("execution.target", "embedded");
    assertThatThrownBy(() -> session.flink().explainSql(INSERT))
        .hasStackTraceContaining("lacks [age, city]");

    session.flink().getConfig().set("high-availability.type", "kubernetes");

    assertThat(session.flink().explainSql(INSERT)).contains("Sink");
  }

  @Test
  void aSavepointOfAJobThatWasNeverAcceptedAllowsNothing(@TempDir Path savepoints)
      throws Exception {
    TableConfig config = session.flink().getConfig();
    config.set("execution.state-recovery.path", savepointOfAnotherJob(savepoints));
    config.set("execution.state-recovery.ignore-unclaimed-state", "true");
    config.set("restart-strategy.type", "exponential-delay");
    session.declare(KEYED);

    assertThatThrownBy(() -> session.run(INSERT))
        .hasStackTraceContaining("Flink's table lacks [age, city]");

    assertThat(rows()).containsExactly("('old',41,'Oslo')");
  }

  private String savepointOfAnotherJob(Path directory) throws Exception {
    session
        .flink()
        .executeSql(
            "CREATE TABLE endless (n INT) WITH ('connector' = 'datagen', 'rows-per-second' = '10')");
    session.flink().executeSql("CREATE TABLE nowhere (n INT) WITH ('connector' = 'blackhole')");
    JobClient job =
        session
            .flink()
            .executeSql("INSERT INTO nowhere SELECT * FROM endless")
            .getJobClient()
            .orElseThrow();
    // Flink declines a savepoint until all tasks are running.
    return await()
        .atMost(ChangelogJob.TIMEOUT)
        .ignoreExceptions()
        .until(
            () ->
                job.stopWithSavepoint(
                        false, directory.toUri().toString(), SavepointFormatType.CANONICAL)
                    .get(),
            Objects::nonNull);
  }

  private List<String> rows() {
    return session.clickHouse("SELECT toString((name, age, city)) FROM shop.t FINAL ORDER BY id");
  }
}
