package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.sink.clickhouse.SinkHarness.Checkpoint;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Crashes a task at each point between receiving a row and committing it. Afterwards table and view
 * have each row once, even without FINAL unless the test says otherwise.
 *
 * <p>{@link SinkHarness} runs Flink's operators against the real engine, and the test decides when
 * a checkpoint completes and when the task crashes.
 */
@Tag("core")
class ExactlyOnceIT {
  @RegisterExtension static final ServerAndProxy SERVER = new ServerAndProxy();

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final ExactTable table = SERVER.newTable();

  @Test
  void doesNotStartWithAnUnsuitableTable() {
    ExactTable withoutWindow = SERVER.newTable(0);

    assertThatThrownBy(() -> SinkHarness.start(withoutWindow.sink(SERVER.engine().httpUrl())))
        .isInstanceOf(TargetValidationException.class)
        .hasMessageContaining("non_replicated_deduplication_window is 0")
        .hasMessageContaining("ALTER TABLE");
  }

  @Test
  void sendsNothingBeforeTheCheckpointCompletes() throws Exception {
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 1000);
      assertThat(table.rows()).as("full blocks wait too").isZero();
      sink.barrier(1);
      assertThat(table.rows()).as("after the barrier").isZero();

      sink.complete(1);
    }
    table.assertExact(1000);
  }

  @Test
  void noDuplicatesWhenARestoreCommitsABlockAgain() throws Exception {
    Checkpoint checkpoint;
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 700);
      checkpoint = sink.barrier(1);
      sink.complete(1);
    }
    table.assertExact(700);

    for (int again = 0; again < 3; again++) {
      SinkHarness.restore(sink(), checkpoint).close();
      table.assertExact(700);
    }
    try (SinkHarness sink = SinkHarness.restore(sink(), checkpoint)) {
      sink.write(700, 900);
      sink.barrier(2);
      sink.complete(2);
    }
    table.assertExact(900);
  }

  @Test
  void aRestoreDoesNotReadTheWholeTableForEachBlock() throws Exception {
    int oldRows = 1_000_000;
    String selectedRows = "SELECT sum(value) FROM system.events WHERE event = 'SelectedRows'";
    if (table.isPlain()) {
      // As the README says, the search for each missing block reads all recent parts without it.
      table.run("ALTER TABLE $t ADD INDEX by_block ingest_block TYPE bloom_filter(0.001)");
    }
    table.runOnFirstShard(
        "INSERT INTO $t (n, ingest_block) SETTINGS insert_allow_materialized_columns = 1 SELECT 1000000000 + number, toUUID('00000000-0000-7000-8000-000000000000') FROM numbers("
            + oldRows
            + ")");
    Checkpoint checkpoint;
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 2100);
      sink.barrier(1);
      sink.complete(1);
      sink.write(2100, 3000);
      checkpoint = sink.barrier(2);
    }
    long before = table.number(selectedRows);

    SinkHarness.restore(sink(), checkpoint).close();

    // One scan, and not one for each of the 9 blocks.
    assertThat(table.number(selectedRows) - before).isLessThan(2L * oldRows);
    assertThat(table.rows()).isEqualTo(oldRows + 3000);
  }

  @Test
  void shuffledMonthsMakeOneInsertEachAlsoAfterARestore() throws Exception {
    int months = 60;
    ClickHouseSinkBuilder<Long> sink =
        sink()
            .maxBlockRows(50_000)
            .partitionedBy("toYYYYMM(at)", n -> n % months)
            .rowMapper(
                (n, row) ->
                    row.integer("n", n)
                        .value(
                            "at", OffsetDateTime.parse("2020-01-15T00:00Z").plusMonths(n % months))
                        .integer("v", 2 * n)
                        .string("p", "x".repeat(9000)));
    Checkpoint completed;
    try (SinkHarness first = SinkHarness.start(sink)) {
      first.write(0, 10_000);
      completed = first.barrier(1);
    }

    SinkHarness.restore(sink, completed).close();

    table.assertExact(10_000);
    assertThat(table.tokensInOrder()).as("parts").hasSize(months);
  }

  @Test
  void newTokensWhenTheTaskCrashesBeforeTheCheckpointCompletes() throws Exception {
    Checkpoint completed;
    List<String> lost;
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 300);
      completed = sink.barrier(1);
      sink.complete(1);
      sink.write(300, 500);
      sink.barrier(2);
      lost = sink.tokens().subList(3, sink.tokens().size());
    }

    try (SinkHarness sink = SinkHarness.restore(sink(), completed)) {
      // The source reads again from the checkpoint, and now there is one more batch of rows.
      sink.write(300, 600);
      sink.barrier(2);
      assertThat(sink.tokens()).doesNotContainAnyElementsOf(lost);
      sink.complete(2);
    }

    table.assertExact(600);
    assertThat(table.tokensInOrder()).doesNotContainAnyElementsOf(lost);
  }

  @Test
  void noLossWhenTheTaskCrashesBetweenCompletionAndCommit() throws Exception {
    Checkpoint completed;
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 300);
      completed = sink.barrier(1);
    }
    assertThat(table.rows()).isZero();

    SinkHarness.restore(sink(), completed).close();

    table.assertExact(300);
  }

  @Test
  void commitsTheBlocksOfAbortedCheckpointsInOrderWithTheNext() throws Exception {
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 330);
      sink.barrier(1);
      sink.write(330, 660);
      sink.barrier(2);
      sink.write(660, 900);
      sink.barrier(3);

      sink.complete(3);

      table.assertExact(900);
      assertThat(table.tokensInOrder()).containsExactlyInAnyOrderElementsOf(sink.tokens());
      table
          .tokensByShard()
          .forEach(tokens -> assertThat(sink.tokens()).containsSubsequence(tokens));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 17})
  void restoresAnyNumberOfBlocks(int blocks) throws Exception {
    Checkpoint completed;
    long rows = blocks * 3L;
    try (SinkHarness sink = SinkHarness.start(sink().maxBlockRows(3))) {
      // Sorted by month, so that three rows fill a block.
      for (long month = 0; month < ExactTable.MONTHS; month++) {
        for (long n = month; n < rows; n += ExactTable.MONTHS) {
          sink.write(n, n + 1);
        }
      }
      completed = sink.barrier(1);
      assertThat(sink.emitted()).hasSizeGreaterThanOrEqualTo(blocks);
    }

    SinkHarness.restore(sink(), completed).close();

    table.assertExact(rows);
  }

  @Test
  void exactUnderFinalWhenTheDeduplicationWindowHasForgottenASavepoint() throws Exception {
    ExactTable small = SERVER.newTable(3);
    Checkpoint savepoint;
    try (SinkHarness sink = SinkHarness.start(small.sink(SERVER.engine().httpUrl()))) {
      sink.write(0, 300);
      savepoint = sink.barrier(1);
      sink.complete(1);
      sink.write(300, 900);
      sink.barrier(2);
      sink.complete(2);
    }
    small.assertExact(900);

    SinkHarness.restore(small.sink(SERVER.engine().httpUrl()), savepoint).close();

    assertThat(small.rows())
        .as("the server has forgotten the tokens")
        .isEqualTo(small.isPlain() ? 900 : 1200);
    small.assertExactWithFinal(900);
  }

  @Test
  void noLossAfterARestoreFromAnOlderSavepoint() throws Exception {
    Checkpoint older;
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 300);
      older = sink.barrier(1);
      sink.complete(1);
      sink.write(300, 600);
      sink.barrier(2);
      sink.complete(2);
    }

    try (SinkHarness sink = SinkHarness.restore(sink(), older)) {
      // The same checkpoint id and subtask as before, with other rows.
      sink.write(300, 750);
      sink.barrier(2);
      sink.complete(2);
    }

    assertThat(table.rows()).as("300 of them twice").isEqualTo(1050);
    table.assertExactWithFinalAndViewCount(750, 1050);
  }

  @Test
  void noLossAfterAStartWithoutState() throws Exception {
    for (int start = 0; start < 2; start++) {
      try (SinkHarness sink = SinkHarness.start(sink())) {
        sink.write(0, 300);
        sink.barrier(1);
        sink.complete(1);
      }
    }

    assertThat(table.rows()).as("all of them twice").isEqualTo(600);
    table.assertExactWithFinalAndViewCount(300, 600);
  }

  @Test
  void noDuplicatesWhenTwoAttemptsCommitTheSameBlocks() throws Exception {
    Checkpoint completed;
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 2000);
      completed = sink.barrier(1);
    }
    List<CompletableFuture<Void>> attempts =
        Stream.generate(() -> Background.run(() -> SinkHarness.restore(sink(), completed).close()))
            .limit(3)
            .toList();
    for (CompletableFuture<Void> attempt : attempts) {
      attempt.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    table.assertExact(2000);
  }

  private ClickHouseSinkBuilder<Long> sink() {
    return table.sink(SERVER.engine().httpUrl());
  }
}
