package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.sink.clickhouse.SinkHarness.Checkpoint;
import dev.hookline.testsupport.junit.TwoShards;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.flink.util.FileUtils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What operators do with savepoints: they try them on staging, move them, and change the table
 * meanwhile.
 */
class SavepointsIT {
  @RegisterExtension static final TwoShards ENGINES = new TwoShards();

  @AutoClose private final TestServer production = new TestServer(ENGINES.engine(0));

  @AutoClose
  private final TestServer staging = new TestServer(ENGINES.engine(1), production.database());

  private final ExactTable table = ExactTable.create(production, "t");
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSecondJobLeavesTheFilesOfTheFirst(boolean onStaging) throws Exception {
    ExactTable copy = onStaging ? ExactTable.create(staging, "t") : table;
    try (SinkHarness original = SinkHarness.start(withFiles())) {
      original.write(0, 300);
      Checkpoint savepoint = original.barrier(1);
      original.write(300, 600);
      try (SinkHarness second =
          SinkHarness.restoreAsAnotherJob(
              withFiles().endpoint(ENGINES.engine(onStaging ? 1 : 0).httpUrl()), savepoint)) {
        second.barrier(2);
      }
      copy.assertExact(300);
      original.barrier(2);
      original.complete(2);
    }
    table.assertExact(600);
  }

  @Test
  void aCommitToOneServerProvesNothingForAnother() throws Exception {
    ExactTable copy = ExactTable.create(staging, "t");
    ClickHouseSinkBuilder<Long> onStaging = sink().endpoint(ENGINES.engine(1).httpUrl());

    restore(onStaging, stop(sink()));
    copy.assertExact(300);
    assertThatThrownBy(() -> restore(onStaging, stop(withFiles())))
        .hasMessageContaining("another table or server");
  }

  @Test
  void aTrialOnAnExchangedTableLeavesTheFiles() throws Exception {
    table.run("DROP VIEW $t_mv");
    table.run("DROP VIEW $t_to_objects");
    table.run("CREATE TABLE $t_other AS $t");
    Checkpoint savepoint;
    try (SinkHarness sink = SinkHarness.start(withFiles())) {
      sink.write(0, 300);
      savepoint = sink.barrier(1);
    }

    for (int exchanges = 0; exchanges < 2; exchanges++) {
      table.run("EXCHANGE TABLES $t AND $t_other");
      restore(withFiles(), savepoint);
      assertThat(table.rows()).isEqualTo(300);
    }
  }

  @Test
  void aMovedSavepointNeedsOneStep() throws Exception {
    Checkpoint savepoint = stop(withFiles());
    FileUtils.cleanDirectory(directory.toFile());

    followTheError(withFiles(), savepoint);
    table.assertExact(300);
  }

  @Test
  void deletedRowsStayDeleted() throws Exception {
    // The uptime is in whole seconds, and must show that the server is older than the commit.
    await().atMost(Duration.ofMinutes(2)).until(() -> production.number("SELECT uptime()") > 2);
    Checkpoint savepoint = stop(sink());
    table.run("DELETE FROM $t WHERE 1");

    restore(sink(), savepoint);
    assertThat(table.rows()).isZero();
  }

  @Test
  void aPowerCutVoidsTheReceipts() throws Exception {
    Checkpoint savepoint = stop(sink());
    new PowerCut().losingParts(table, "").apply(ENGINES.engine(0));

    restore(sink(), savepoint);
    table.assertExactWithFinal(300);
  }

  @Test
  void aRenamedColumnNeedsAStepOnlyIfTheRowsAndTheReceiptsAreGone() throws Exception {
    Checkpoint savepoint = stop(sink().blocksDirectory(""));
    table.run("ALTER TABLE $t RENAME COLUMN p TO renamed");
    ClickHouseSinkBuilder<Long> renamed =
        sink().schema(new TableSchema(ExactTable.SCHEMA.columns().subList(0, 3)));
    restore(renamed, savepoint);
    table.assertExact(300);

    FileUtils.cleanDirectory(directory.toFile());
    table.run("TRUNCATE TABLE $t");
    followTheError(renamed, savepoint);
    assertThat(table.rows()).isZero();
  }

  private static void followTheError(ClickHouseSinkBuilder<Long> sink, Checkpoint savepoint)
      throws Exception {
    assertThatThrownBy(() -> restore(sink, savepoint))
        .satisfies(
            error ->
                Files.createFile(
                    Path.of(error.getMessage().split("create the empty file ", -1)[1])));
    restore(sink, savepoint);
  }

  private static Checkpoint stop(ClickHouseSinkBuilder<Long> builder) throws Exception {
    try (SinkHarness sink = SinkHarness.start(builder)) {
      sink.write(0, 300);
      Checkpoint savepoint = sink.barrier(1);
      sink.complete(1);
      return savepoint;
    }
  }

  private static void restore(ClickHouseSinkBuilder<Long> sink, Checkpoint savepoint)
      throws Exception {
    SinkHarness.restoreAsAnotherJob(sink, savepoint).close();
  }

  private ClickHouseSinkBuilder<Long> withFiles() {
    return sink().maxUncommittedBytes(0);
  }

  private ClickHouseSinkBuilder<Long> sink() {
    return table.sink(ENGINES.engine(0).httpUrl()).blocksDirectory(directory.toString());
  }
}
