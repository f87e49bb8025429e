package dev.hookline.sink.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.testsupport.junit.TwoShards;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.test.junit5.InjectMiniCluster;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Changelogs into a Distributed table on two engines. */
class SqlShardsIT {

  @RegisterExtension static final TwoShards SHARDS = new TwoShards();

  @RegisterExtension
  static final MiniClusterExtension FLINK =
      new MiniClusterExtension(
          new MiniClusterResourceConfiguration.Builder().setNumberSlotsPerTaskManager(3).build());

  private static final String QUERY = "SELECT * FROM changes";

  @AutoClose private final SqlSession first = new SqlSession(SHARDS.engine(0), "streaming");
  @AutoClose private final SqlSession second = new SqlSession(SHARDS.engine(1), "streaming");
  private final RandomChangelog changelog = new RandomChangelog();

  /** The sharding key changes with an update, so rows move between the shards. */
  @Test
  void theShardsEqualAMapAfterAFailoverAndARescale(
      @InjectMiniCluster MiniCluster cluster, @TempDir Path directory) throws Exception {
    createTables("cityHash64(status, region)");
    ChangeSource.reset();
    ShiftedClockFactory.SHIFT.set(Duration.ZERO);
    ChangelogJob job =
        new ChangelogJob(cluster, options() + ", 'sink.max-uncommitted-size' = '0b'", directory);
    job.start(QUERY, 1, 2, "");
    try {
      writeAndCompare(job);
      job.emit(changelog.next());
      job.failOver();
      writeAndCompare(job);
      job.emit(changelog.next());
      job.start(QUERY, 1, 3, job.stopWithSavepoint());
      writeAndCompare(job);
      job.checkpoint(); // completes only after the previous commit
    } finally {
      job.cancel();
    }

    assertThat(rows(first)).isNotEmpty();
    assertThat(rows(second)).isNotEmpty();
    try (Stream<Path> files = Files.walk(directory.resolve("clickhouse-blocks"))) {
      assertThat(files.filter(Files::isRegularFile))
          .isNotEmpty()
          .anyMatch(file -> file.toString().endsWith(".committed"))
          .noneMatch(file -> file.toString().endsWith(".lz4"));
    }
  }

  @Test
  void refusesAPrimaryKeyWithARandomShardingKey() {
    createTables("rand()");
    first.declare("id INT PRIMARY KEY NOT ENFORCED");

    assertThatThrownBy(
            () -> first.run("INSERT INTO t /*+ OPTIONS(%s) */ VALUES (1)".formatted(options())))
        .hasStackTraceContaining("shard by the PRIMARY KEY, as in cityHash64(id)");
  }

  @Test
  void refusesToResetAColumnThatOnlyAnotherShardHas() {
    createTables("id");
    second.clickHouse("ALTER TABLE shop.local ADD COLUMN age Int32");
    first.declare("id INT PRIMARY KEY NOT ENFORCED, region INT, status STRING, amount INT");

    assertThatThrownBy(
            () ->
                first.run(
                    "INSERT INTO t /*+ OPTIONS(%s) */ VALUES (1, 2, 'a', 3)".formatted(options())))
        .hasStackTraceContaining("Flink's table lacks [age]");
  }

  private String options() {
    return first.serverOptions().replace(SHARDS.engine(0).httpUrl(), SHARDS.urls());
  }

  private void createTables(String shardingKey) {
    for (SqlSession shard : List.of(first, second)) {
      shard.clickHouse(
          "CREATE TABLE shop.local (id Int32, region Int32, status String, amount Int32, version UInt64, is_deleted UInt8,"
              + " ingest_block UUID) ENGINE = ReplacingMergeTree(version, is_deleted) ORDER BY id"
              + SqlSession.WINDOW);
    }
    first.clickHouse(
        "CREATE TABLE shop.t AS shop.local ENGINE = Distributed(two, shop, local, %s)"
            .formatted(shardingKey));
  }

  private void writeAndCompare(ChangelogJob job) throws Exception {
    job.emit(changelog.next());
    job.checkpoint();
    await()
        .atMost(ChangelogJob.TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(Stream.concat(rows(first).stream(), rows(second).stream()))
                    .containsExactlyInAnyOrderElementsOf(changelog.expectedRows()));
  }

  private static List<String> rows(SqlSession shard) {
    return shard.clickHouse("SELECT toString((id, region, status, amount)) FROM shop.local FINAL");
  }
}
