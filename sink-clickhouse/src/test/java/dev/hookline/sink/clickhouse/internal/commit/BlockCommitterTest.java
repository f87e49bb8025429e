package dev.hookline.sink.clickhouse.internal.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.sink.clickhouse.BlockNotWrittenException;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.block.BlockToken;
import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.Shard;
import dev.hookline.sink.clickhouse.internal.block.TestBlocks;
import dev.hookline.sink.clickhouse.internal.client.BlockInserter;
import dev.hookline.sink.clickhouse.internal.client.FakeTimeSource;
import dev.hookline.sink.clickhouse.internal.client.RecordedMetrics;
import dev.hookline.sink.clickhouse.internal.client.RejectedBlockStore;
import dev.hookline.sink.clickhouse.internal.client.RetryBudget;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.client.StubServer;
import dev.hookline.sink.clickhouse.internal.client.TimeSource;
import dev.hookline.sink.clickhouse.internal.files.CommitLog;
import dev.hookline.sink.clickhouse.internal.settings.ConnectionSettings;
import dev.hookline.sink.clickhouse.internal.settings.HiddenPassword;
import dev.hookline.sink.clickhouse.internal.settings.RetryPolicy;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.connector.sink2.Committer.CommitRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The committer's reaction to responses that a healthy server does not give. */
class BlockCommitterTest {
  private static final Supplier<BlockToken> TOKENS = BlockToken.source();
  private static final TargetTable TARGET =
      new TargetTable("db", "t", TableSchema.of(Column.of("n", "UInt8")), "", null);

  private final CommitLog log = new CommitLog(Optional.empty(), OptionalLong.empty());

  private final StubServer server = new StubServer();
  private final ServerConnection connection =
      new ServerConnection(
          new ConnectionSettings(
              List.of(URI.create(server.endpoint())),
              "user",
              new HiddenPassword(""),
              Duration.ofMinutes(2),
              Map.of(),
              ""),
          TARGET);
  private final UncommittedBlocks uncommitted =
      UncommittedBlocks.ofCommitter(
          new UncommittedBlocks.Key(UUID.randomUUID(), new JobID(), 0, 1, 0));
  private final RecordedMetrics metrics = new RecordedMetrics();

  @AfterEach
  void close() {
    uncommitted.release();
    connection.close();
    server.close();
  }

  @Test
  void retriesAfterTooManyPartsWithTheSameBytesAndToken() throws Exception {
    server.then(StubServer.failure(500, 252)).then(StubServer.failure(500, 252));
    SealedBlock block = block(0);

    committer(0).commit(requests(block));

    assertThat(server.requests()).hasSize(3);
    assertThat(server.requests())
        .allSatisfy(
            request -> {
              assertThat(request.body()).isEqualTo(block.frame());
              assertThat(request.parameters())
                  .containsEntry("insert_deduplication_token", block.token().toString());
            });
    assertThat(metrics.count("retries_retryable")).isEqualTo(2);
    assertThat(metrics.count("blocksResent")).isEqualTo(2);
  }

  @Test
  void waitsWithinTheBudgetForAServerThatRejectsForMinutes() throws Exception {
    for (int i = 0; i < 120; i++) {
      server.then(StubServer.failure(500, 252));
    }
    FakeTimeSource time = new FakeTimeSource();
    SealedBlock block = block(0);

    committer(
            new RetryPolicy(Duration.ofMinutes(8), Duration.ofMillis(100), Duration.ofSeconds(3)),
            time,
            0)
        .commit(requests(block));

    assertThat(server.requests()).hasSize(121);
    assertThat(server.requests().get(120).body()).isEqualTo(block.frame());
    assertThat(time.waited()).as("waited in all").isGreaterThan(Duration.ofMinutes(5));
  }

  @Test
  void treatsSuccessWithAnExceptionHeaderAsAFailure() throws Exception {
    server.then(StubServer.response(200, 319, "Code: 319. DB::Exception: unknown status"));

    committer(0).commit(requests(block(0)));

    assertThat(server.requests()).hasSize(2);
    assertThat(metrics.count("retries_outcome_unknown")).isOne();
  }

  @Test
  void sendsBlocksInOrderAndStopsAtARejectedOne() {
    SealedBlock first = block(0);
    SealedBlock second = block(0);
    server.then(StubServer.success()).then(StubServer.failure(404, 60));
    uncommitted.sealed(first);
    uncommitted.sealed(second);

    assertThatThrownBy(() -> committer(0).commit(requests(first, second, block(0))))
        .isInstanceOf(BlockNotWrittenException.class)
        .hasMessageContaining(second.token().toString())
        .hasMessageContaining("MISCONFIGURED, code 60");
    assertThat(server.requests()).hasSize(2);
    assertThat(uncommitted.bytes()).as("the first is in the table").isEqualTo(1);
  }

  @Test
  void hasOneBudgetForAllBlocksOfACommit() {
    for (int i = 0; i < 40; i++) {
      // Every other attempt succeeds, so no block spends the budget alone.
      server.then(StubServer.failure(500, 252)).then(StubServer.success());
    }
    RetryPolicy fourHundred =
        new RetryPolicy(Duration.ofMillis(400), Duration.ofMillis(50), Duration.ofMillis(100));
    SealedBlock[] blocks = new SealedBlock[40];
    for (int i = 0; i < blocks.length; i++) {
      blocks[i] = block(0);
    }

    assertThatThrownBy(
            () -> committer(fourHundred, new FakeTimeSource(), 0).commit(requests(blocks)))
        .isInstanceOf(BlockNotWrittenException.class)
        .hasMessageContaining("retryBudget is exhausted");
    assertThat(server.requests()).as("8 waits of 50 ms, and one too many").hasSize(17);
  }

  @Test
  void countsRestoredBlocksAsResent() throws Exception {
    committer(5000).commit(requests(block(4000), block(6000)));

    assertThat(metrics.count("blocksResent")).isOne();
  }

  @Test
  void doesNotCountABlockOfItsOwnWriterAsResent() throws Exception {
    SealedBlock own = block(4000);
    uncommitted.sealed(own);

    committer(5000).commit(requests(own));

    assertThat(metrics.count("blocksResent")).isZero();
  }

  @Test
  void opensNoConnectionWithoutBlocks() throws Exception {
    ParallelInserter unused =
        new ParallelInserter(
            () -> {
              throw new AssertionError("a connection was opened");
            },
            2);

    new BlockCommitter(unused, log, Optional.empty(), metrics.inserts(), uncommitted, 0)
        .commit(List.of());
  }

  private BlockCommitter committer(long restoredAt) {
    return committer(
        new RetryPolicy(Duration.ofMinutes(10), Duration.ofMillis(50), Duration.ofMillis(100)),
        TimeSource.SYSTEM,
        restoredAt);
  }

  private BlockCommitter committer(RetryPolicy policy, TimeSource time, long restoredAt) {
    BlockInserter inserter =
        new BlockInserter(
            block -> TestBlocks.insert(connection, block),
            TARGET,
            () -> new RetryBudget(policy, time, () -> 0),
            new RejectedBlockStore("", TARGET),
            metrics.inserts());
    return new BlockCommitter(
        new ParallelInserter(() -> inserter, 1),
        log,
        Optional.empty(),
        metrics.inserts(),
        uncommitted,
        restoredAt);
  }

  private static SealedBlock block(long sealedAt) {
    return new SealedBlock(TOKENS.get(), Shard.ONLY, sealedAt, 1, 1, new byte[32], new byte[] {7});
  }

  private static List<CommitRequest<PendingBlock>> requests(SealedBlock... blocks) {
    List<CommitRequest<PendingBlock>> requests = new ArrayList<>();
    for (SealedBlock block : blocks) {
      requests.add(new BlockRequest(block));
    }
    return requests;
  }

  /** A request whose other methods must not be called. */
  private record BlockRequest(SealedBlock block) implements CommitRequest<PendingBlock> {
    @Override
    public SealedBlock getCommittable() {
      return block;
    }

    @Override
    public int getNumberOfRetries() {
      return 0;
    }

    @Override
    public void signalFailedWithKnownReason(Throwable t) {
      throw new AssertionError("would drop the block silently", t);
    }

    @Override
    public void signalFailedWithUnknownReason(Throwable t) {
      throw new AssertionError("would hide the failure's message", t);
    }

    @Override
    public void retryLater() {
      throw new AssertionError("would retry ten times at once");
    }

    @Override
    public void updateAndRetryLater(PendingBlock committable) {
      throw new AssertionError("a block never changes");
    }

    @Override
    public void signalAlreadyCommitted() {
      throw new AssertionError("the committer cannot know that");
    }
  }
}
