package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.sink.clickhouse.SinkHarness.Checkpoint;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.proxy.FaultyProxy;
import dev.hookline.testsupport.proxy.OneShotFault;
import dev.hookline.testsupport.proxy.RequestHold;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Faults of the server, the network and other tasks during a commit. Afterwards table and view hold
 * each row once, also without FINAL.
 */
class ServerFaultsIT {
  @RegisterExtension static final ServerAndProxy SERVER = new ServerAndProxy();

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Identifies insert requests. */
  private static final String INSERT = "insert_deduplication_token";

  private final FaultyProxy proxy = SERVER.proxy();
  private final ExactTable table = SERVER.newTable();

  @Test
  void noDuplicatesWhenTheResponseIsLost() throws Exception {
    OneShotFault fault = proxy.dropResponse(INSERT);

    commit(table, 400);

    assertThat(fault.wasApplied()).isTrue();
    table.assertExact(400);
  }

  @Test
  void noPartialBlockWhenTheConnectionBreaksInTheBody() throws Exception {
    OneShotFault fault = proxy.cutBodyAfter(INSERT, 5000);

    commit(table, 400);

    assertThat(fault.wasApplied()).isTrue();
    table.assertExact(400);
  }

  @Test
  void noDuplicatesWhenAPausedServerFinishesAnInsertAfterItsTimeout() throws Exception {
    EmbeddedClickHouse engine = SERVER.engine();
    try (SinkHarness sink = SinkHarness.start(sink().requestTimeout(Duration.ofSeconds(1)))) {
      sink.write(0, 400);
      sink.barrier(1);
      // Opens the connection and checks the table, so that the pause hits an insert.
      sink.complete(1);
      sink.write(400, 800);
      sink.barrier(2);
      engine.pause();
      CompletableFuture<Void> commit;
      try {
        long before = proxy.connectionsMade();
        commit = completing(sink, 2);
        await("aborted attempts")
            .atMost(TIMEOUT)
            .until(() -> proxy.connectionsMade() >= before + 2);
      } finally {
        engine.resume();
      }
      commit.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
    table.assertExact(800);
  }

  @Test
  void everyBlockOnceWhenTheServerIsKilledDuringACommit() throws Exception {
    EmbeddedClickHouse engine = SERVER.engine();
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 400);
      sink.barrier(1);
      sink.complete(1);
      sink.write(400, 800);
      sink.barrier(2);
      engine.kill();
      long before = proxy.connectionsMade();
      CompletableFuture<Void> commit = completing(sink, 2);
      await("attempts without a server")
          .atMost(TIMEOUT)
          .until(() -> proxy.connectionsMade() >= before + 2);

      engine.restart();

      commit.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
    table.assertExact(800);
  }

  @Test
  void everyBlockOnceWhenTheServerIsKilledDuringParallelInserts() throws Exception {
    EmbeddedClickHouse engine = SERVER.engine();
    try (SinkHarness sink = SinkHarness.start(sink().parallelInserts(3))) {
      sink.write(0, 900);
      sink.barrier(1);
      CompletableFuture<Void> commit;
      try (RequestHold inserts = proxy.hold(INSERT)) {
        commit = completing(sink, 1);
        await("three inserts at the same time").atMost(TIMEOUT).until(() -> inserts.held() == 3);
        engine.kill();
      }
      engine.restart();

      commit.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
    table.assertExact(900);
  }

  @Test
  void everyBlockOnceAfterAPowerCutHasLostTokensOrParts() throws Exception {
    ExactTable withoutViews = SERVER.newTable();
    ExactTable withoutParts = SERVER.newTable();
    Checkpoint ofTable = commit(table, 400);
    Checkpoint ofWithoutViews = commit(withoutViews, 400);
    Checkpoint ofWithoutParts = commit(withoutParts, 3);
    ExactTable withInexactViews = SERVER.newTable();
    withInexactViews.addInexactViews();
    ClickHouseSinkBuilder<Long> tolerant = withInexactViews.tolerantSink(proxy.httpUrl());
    Checkpoint ofTolerant = commit(tolerant, 400);
    new PowerCut()
        .losingTokens(withInexactViews)
        .losingParts(withInexactViews, "_totals")
        .losingTokens(table)
        .losingTokens(withoutViews)
        .losingParts(withoutViews, "_totals")
        .losingParts(withoutViews, "_objects")
        .losingParts(withoutParts, "")
        .apply(SERVER.engine());

    restore(table, ofTable);
    restore(withoutViews, ofWithoutViews);
    restore(withoutParts, ofWithoutParts);
    SinkHarness.restore(tolerant, ofTolerant).close();

    withInexactViews.assertExact(400);
    table.assertExact(400);
    withoutViews.assertExact(400);
    assertThat(withoutParts.rows()).isEqualTo(3);
    withoutParts.assertExactWithFinal(3);
  }

  @Test
  void noDuplicatesWhenOnlyTheServerLosesPowerBeforeItsResponse() throws Exception {
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 1);
      sink.barrier(1);
      proxy.dropResponse(INSERT);
      RequestHold insert = proxy.holdOne(INSERT);
      CompletableFuture<Void> commit = completing(sink, 1);
      await("the first attempt").atMost(TIMEOUT).until(() -> insert.held() == 1);
      try (RequestHold retry = proxy.hold("POST")) {
        insert.release();
        await("the retry").atMost(TIMEOUT).until(() -> retry.held() > 0);
        assertThat(table.rows()).isOne();
        new PowerCut().losingTokens(table).apply(SERVER.engine());
      }
      commit.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
    table.assertExact(1);
  }

  @Test
  void theSearchAfterAPowerCutReadsNoOldParts() throws Exception {
    int oldRows = 1_000_000;
    String selectedRows = "SELECT sum(value) FROM system.events WHERE event = 'SelectedRows'";
    table.runOnFirstShard(
        "INSERT INTO $t (n) SELECT 1000000000 + number FROM numbers(" + oldRows + ")");
    PowerCut cut = new PowerCut().withOldParts(table).losingTokens(table);
    Checkpoint checkpoint;
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 600);
      sink.barrier(1);
      sink.write(600, 1200);
      checkpoint = sink.barrier(2);
      sink.complete(1);
    }
    cut.apply(SERVER.engine());
    long before = table.number(selectedRows);

    restore(table, checkpoint);

    // The table has 6 of the 12 blocks.
    assertThat(table.number(selectedRows) - before).isLessThan(oldRows);
    assertThat(table.rows()).isEqualTo(oldRows + 1200);
  }

  /** Simulates a TaskManager that is paused, replaced by another one, and resumed. */
  @Test
  void noDuplicatesWhenAPausedTaskContinuesAfterItsSuccessorHasCommitted() throws Exception {
    try (SinkHarness paused = SinkHarness.start(sink())) {
      paused.write(0, 400);
      Checkpoint checkpoint = paused.barrier(1);
      RequestHold insert = proxy.holdOne(INSERT);
      CompletableFuture<Void> commit = completing(paused, 1);
      await("an insert of the paused task").atMost(TIMEOUT).until(() -> insert.held() == 1);

      SinkHarness.restore(sink(), checkpoint).close();
      table.assertExact(400);

      insert.release();
      commit.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
    table.assertExact(400);
  }

  /**
   * Simulates a JobManager that is killed between the completion of a checkpoint and its commit.
   */
  @Test
  void noDuplicatesWhenTheTaskCrashesDuringTheCommit() throws Exception {
    SinkHarness killed = SinkHarness.start(sink().retryBudget(Duration.ZERO));
    killed.write(0, 400);
    Checkpoint checkpoint = killed.barrier(1);
    RequestHold insert = proxy.holdOne(INSERT);
    CompletableFuture<Void> commit = completing(killed, 1);
    await("an insert of the killed task").atMost(TIMEOUT).until(() -> insert.held() == 1);

    killed.close();
    assertThatThrownBy(() -> commit.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isNotNull();
    SinkHarness.restore(sink(), checkpoint).close();
    insert.release();

    table.assertExact(400);
  }

  @Test
  void waitsForAServerThatRejectsManyAttempts() throws Exception {
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 400);
      sink.barrier(1);
      sink.complete(1);
      sink.write(400, 800);
      sink.barrier(2);
      long committed = table.rowsOnFirstShard();
      proxy.cut();
      long before = proxy.connectionsMade();
      CompletableFuture<Void> commit = completing(sink, 2);
      await("attempts up to the maximum backoff")
          .atMost(TIMEOUT)
          .until(() -> proxy.connectionsMade() >= before + 7);
      assertThat(commit).isNotDone();
      assertThat(table.rowsOnFirstShard()).isEqualTo(committed);

      proxy.pass();

      commit.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
    table.assertExact(800);
  }

  @Test
  void keepsBlocksInTheCheckpointWhenTheRetryBudgetIsExhausted() throws Exception {
    Checkpoint completed;
    try (SinkHarness sink = SinkHarness.start(sink().retryBudget(Duration.ofMillis(300)))) {
      sink.write(0, 200);
      sink.barrier(1);
      sink.complete(1);
      sink.write(200, 400);
      completed = sink.barrier(2);
      proxy.cut();

      assertThatThrownBy(() -> sink.complete(2))
          .isInstanceOf(BlockNotWrittenException.class)
          .hasMessageContaining("retryBudget is exhausted");
    }

    proxy.pass();
    SinkHarness.restore(sink(), completed).close();

    table.assertExact(400);
  }

  private Checkpoint commit(ExactTable target, long rows) throws Exception {
    return commit(target.sink(proxy.httpUrl()), rows);
  }

  private static Checkpoint commit(ClickHouseSinkBuilder<Long> builder, long rows)
      throws Exception {
    try (SinkHarness sink = SinkHarness.start(builder)) {
      sink.write(0, rows);
      Checkpoint checkpoint = sink.barrier(1);
      sink.complete(1);
      return checkpoint;
    }
  }

  private void restore(ExactTable target, Checkpoint checkpoint) throws Exception {
    SinkHarness.restore(target.sink(proxy.httpUrl()), checkpoint).close();
  }

  private ClickHouseSinkBuilder<Long> sink() {
    return table.sink(proxy.httpUrl());
  }

  private static CompletableFuture<Void> completing(SinkHarness sink, long id) {
    return Background.run(() -> sink.complete(id));
  }
}
