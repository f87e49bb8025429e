package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hookline.sink.clickhouse.SinkHarness.Checkpoint;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.flink.streaming.runtime.operators.sink.SinkWriterOperatorFactory;
import org.apache.flink.streaming.util.OneInputStreamOperatorTestHarness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Failures and changes of a materialized view. Afterwards table and view have each row once. */
class ViewFaultsIT {
  @RegisterExtension static final ServerAndProxy SERVER = new ServerAndProxy();

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final ExactTable table = SERVER.newTable();

  @Test
  void aThrowingViewFailsTheJobAndIsFilledOnceItIsFixed(@TempDir Path rejected) throws Exception {
    table.breakView();
    Checkpoint completed;
    String token;
    try (SinkHarness sink =
        SinkHarness.start(sink().rejectedBlocksDirectory(rejected.toString()))) {
      sink.write(0, 400);
      completed = sink.barrier(1);
      token = sink.tokens().get(0);
      byte[] sealed = sink.firstFrame();

      assertThatThrownBy(() -> sink.complete(1))
          .isInstanceOf(BlockNotWrittenException.class)
          .hasMessageContaining(token)
          .hasMessageContaining("the view is broken")
          .hasMessageContaining(table.name() + "_mv")
          .hasMessageContaining("the block was saved as");
      Path kept = rejected.resolve(table.database() + "." + table.target());
      assertThat(kept.resolve(token + ".rowbinary.lz4")).hasBinaryContent(sealed);
      assertThat(kept.resolve(token + ".txt")).content().contains("lz4 -dc", "rows: 100");
      try (Stream<Path> files = Files.list(kept)) {
        assertThat(files).as("no other block was sent").hasSize(2);
      }
    }
    assertThat(table.rows()).as("the table was written before the view threw").isEqualTo(100);
    assertThatThrownBy(() -> SinkHarness.restore(sink(), completed))
        .hasMessageContaining("the view is broken");

    table.fixView();
    SinkHarness.restore(sink(), completed).close();

    table.assertExact(400);
  }

  @Test
  void explainsHowToSaveARejectedBlock() throws Exception {
    table.breakView();
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 1);
      sink.barrier(1);

      assertThatThrownBy(() -> sink.complete(1))
          .isInstanceOf(BlockNotWrittenException.class)
          .hasMessageContaining("rejectedBlocksDirectory()");
    }
  }

  /**
   * The server's deduplication in a view depends on the view's query. So after a change of the
   * query it writes the block again.
   */
  @Test
  void exactUnderFinalWhenTheViewIsAlteredBetweenTwoAttempts() throws Exception {
    Checkpoint completed;
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 300);
      completed = sink.barrier(1);
      sink.complete(1);
    }
    table.run(
        "ALTER TABLE $t_mv MODIFY QUERY SELECT intDiv(n, 100) AS bucket, count() AS rows, sum(v) +"
            + " sum(v < 0) AS total, ingest_block FROM $t GROUP BY bucket, ingest_block");

    SinkHarness.restore(sink(), completed).close();

    assertThat(table.rows()).isEqualTo(300);
    table.assertExactWithFinal(300);
  }

  @Test
  void everyBlockOnceWhenTheServerIsKilledWhileItFillsTheViews() throws Exception {
    EmbeddedClickHouse engine = SERVER.engine();
    table.prepareSlowViews();
    Checkpoint completed;
    try (SinkHarness sink = SinkHarness.start(sink().retryBudget(Duration.ZERO))) {
      sink.write(0, 300);
      sink.barrier(1);
      sink.complete(1);
      sink.write(300, 600);
      completed = sink.barrier(2);
      table.slowDownViews();
      CompletableFuture<Void> commit = Background.run(() -> sink.complete(2));
      await("a block that the table has").atMost(TIMEOUT).until(() -> table.rows() > 300);
      assertThat(commit).as("the commit, whose view is slow").isNotDone();
      engine.kill();
      assertThatThrownBy(() -> commit.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
          .hasCauseInstanceOf(BlockNotWrittenException.class);
    }
    engine.restart();
    assertThat(table.rows()).as("one block more").isEqualTo(400);
    assertThat(table.number("SELECT sum(rows) FROM $t_totals"))
        .as("not in the view")
        .isEqualTo(300);
    assertThat(table.number("SELECT count() FROM $t_objects"))
        .as("nor in the other")
        .isEqualTo(300);

    table.fixView();
    SinkHarness.restore(sink(), completed).close();

    table.assertExact(600);
  }

  @Test
  void namesEachInexactViewUntilItIsDroppedAndRefusesOnlyStrictOnes() throws Exception {
    table.addInexactViews();
    table.run(
        "CREATE MATERIALIZED VIEW $t_refreshed REFRESH EVERY 1 YEAR ENGINE = Memory EMPTY AS"
            + " SELECT count() AS c FROM $t");
    ClickHouseSink<Long> tolerant = tolerantSink().build();

    assertThat(names(tolerant))
        .containsExactlyInAnyOrder("sum", "chained", "memory", "no_window", "after_null");
    table.run("DROP VIEW $t_user_sum");
    assertThat(names(tolerant)).hasSize(4).doesNotContain("sum");

    assertThatThrownBy(() -> SinkHarness.start(sink()))
        .isInstanceOf(TargetValidationException.class)
        .hasMessageContaining("_user_chained");
    table.run("ALTER TABLE $t_totals MODIFY SETTING non_replicated_deduplication_window = 0");
    assertThatThrownBy(() -> SinkHarness.start(tolerantSink()))
        .hasMessageContaining(table.name() + "_mv")
        .hasMessageNotContaining("_user_");
  }

  @Test
  void aViewOutsideTheStrictOnesBlocksInsertsIfItLacksItsTarget() throws Exception {
    table.run("CREATE TABLE $t_gone (n UInt64) ENGINE = Memory");
    table.run("CREATE MATERIALIZED VIEW $t_orphan TO $t_gone AS SELECT n FROM $t");
    table.run("DROP TABLE $t_gone SYNC");
    Checkpoint completed;
    try (SinkHarness sink = SinkHarness.start(tolerantSink())) {
      sink.write(0, 1);
      completed = sink.barrier(1);

      assertThatThrownBy(() -> sink.complete(1))
          .isInstanceOf(BlockNotWrittenException.class)
          .hasMessageContaining(table.name() + "_orphan");
    }
    table.run("DROP VIEW $t_orphan");
    SinkHarness.restore(tolerantSink(), completed).close();

    table.assertExact(1);
  }

  /**
   * The job's user may not read the disks. A table with a version needs no window for its own sake.
   */
  @Test
  void atLeastOnceWritesDespiteASumAndAViewThatTheUserMayNotRun() throws Exception {
    assumeFalse(table.isSharded(), "the test has a table of its own");
    table.run(
        "CREATE TABLE $t_versioned AS $t ENGINE = ReplacingMergeTree(v) PARTITION BY toYYYYMM(at)"
            + " ORDER BY n SETTINGS non_replicated_deduplication_window = 0");
    String view =
        "CREATE MATERIALIZED VIEW $t_user_%s ENGINE = %s ORDER BY n AS SELECT n, v FROM $t_versioned";
    table.run(view.formatted("exact", "ReplacingMergeTree(v)"));
    table.run(view.formatted("sum", "SummingMergeTree"));
    table.run(
        view.formatted("denied", "ReplacingMergeTree(v)")
            + " WHERE n NOT IN (SELECT total_space FROM system.disks)");
    ClickHouseSink<Long> sink =
        sink()
            .user("hookline_job")
            .password(SERVER.engine().passwordOf(Password.JOB))
            .table(table.name() + "_versioned")
            .deliveryMode(DeliveryMode.AT_LEAST_ONCE)
            .strictViews(Set.of())
            .build();
    var writer =
        new OneInputStreamOperatorTestHarness<>(new SinkWriterOperatorFactory<Long, Void>(sink));
    try {
      writer.open();
      writer.processElement(1L, 0);
      writer.prepareSnapshotPreBarrier(1);
    } finally {
      writer.close();
    }

    assertThat(table.number("SELECT count() FROM $t_user_denied")).isOne();
    assertThat(names(sink)).containsExactlyInAnyOrder("denied", "sum");
  }

  /** Returns what follows {@code _user_} in each message. */
  private static List<String> names(ClickHouseSink<Long> sink) throws Exception {
    return sink.inexactViews().stream()
        .map(message -> message.replaceFirst(".*?view \\S+_user_(\\w+).*", "$1"))
        .distinct()
        .toList();
  }

  private ClickHouseSinkBuilder<Long> tolerantSink() {
    return table.tolerantSink(SERVER.engine().httpUrl());
  }

  private ClickHouseSinkBuilder<Long> sink() {
    return table.sink(SERVER.engine().httpUrl());
  }
}
