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
import dev.hookline.sink.clickhouse.internal.client.BlockInserter;
import dev.hookline.sink.clickhouse.internal.client.FailureKind;
import dev.hookline.sink.clickhouse.internal.client.InsertAttempt;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Written;
import dev.hookline.sink.clickhouse.internal.client.RecordedMetrics;
import dev.hookline.sink.clickhouse.internal.client.RejectedBlockStore;
import dev.hookline.sink.clickhouse.internal.client.RetryBudget;
import dev.hookline.sink.clickhouse.internal.files.CommitLog;
import dev.hookline.sink.clickhouse.internal.settings.RetryPolicy;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ParallelInserterTest {
  private static final Supplier<BlockToken> TOKENS = BlockToken.source();
  private static final TargetTable TARGET =
      new TargetTable("db", "t", TableSchema.of(Column.of("n", "UInt8")), "", null);
  private final CommitLog log = new CommitLog(Optional.empty(), OptionalLong.empty());
  private static final long TIMEOUT_SECONDS = 300;

  private final List<SealedBlock> attempted = new CopyOnWriteArrayList<>();
  private final List<PendingBlock> written = new CopyOnWriteArrayList<>();
  private final List<ParallelInserter> opened = new ArrayList<>();

  @AfterEach
  void close() {
    opened.forEach(ParallelInserter::close);
  }

  @Test
  void insertsTwoBlocksAtTheSameTimeAndEachOnce() throws Exception {
    CyclicBarrier bothInFlight = new CyclicBarrier(2);
    List<PendingBlock> blocks = blocks(10);

    inserter(
            2,
            block -> {
              // Times out unless two blocks are inserted concurrently.
              awaitBarrier(bothInFlight);
              return new Written();
            })
        .insert(blocks, log, written::add);

    assertThat(written).containsExactlyInAnyOrderElementsOf(blocks);
    assertThat(attempted).hasSize(10);
  }

  @Test
  void oneConnectionKeepsTheOrderOfBlocks() throws Exception {
    List<PendingBlock> blocks = blocks(10);

    inserter(1, block -> new Written()).insert(blocks, log, written::add);

    assertThat(written).containsExactlyElementsOf(blocks);
  }

  @Test
  void aRejectedBlockStopsTheOthers() {
    List<PendingBlock> blocks = blocks(50);
    AtomicReference<Thread> rejectingThread = new AtomicReference<>();

    assertThatThrownBy(
            () ->
                inserter(
                        2,
                        block -> {
                          if (block.token().equals(blocks.get(0).token())) {
                            awaitAttempts(2);
                            rejectingThread.set(Thread.currentThread());
                            return new Failed(
                                FailureKind.MISCONFIGURED, 60, new IOException("as scripted"));
                          }
                          awaitIdle(rejectingThread);
                          return new Written();
                        })
                    .insert(blocks, log, written::add))
        .isInstanceOf(BlockNotWrittenException.class)
        .hasMessageContaining(blocks.get(0).token().toString());
    assertThat(written).as("the block that was being inserted").containsExactly(blocks.get(1));
  }

  @Test
  void aCancelledTaskStopsAllConnections() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    CountDownLatch interrupted = new CountDownLatch(2);
    ParallelInserter inserter =
        inserter(
            2,
            block -> {
              try {
                never.await();
              } catch (InterruptedException e) {
                interrupted.countDown();
                throw e;
              }
              return new Written();
            });
    CountDownLatch left = new CountDownLatch(1);
    Thread task =
        new Thread(
            () -> {
              assertThatThrownBy(() -> inserter.insert(blocks(4), log, written::add))
                  .isInstanceOf(InterruptedException.class);
              left.countDown();
            });
    task.start();
    awaitAttempts(2);

    task.interrupt();

    await(left);
    await(interrupted);
    assertThat(written).isEmpty();
    assertThat(attempted).hasSize(2);
  }

  private ParallelInserter inserter(int connections, InsertAttempt target) {
    ParallelInserter inserter = new ParallelInserter(() -> blockInserter(target), connections);
    opened.add(inserter);
    return inserter;
  }

  private BlockInserter blockInserter(InsertAttempt target) {
    return new BlockInserter(
        block -> {
          attempted.add(block);
          return target.insert(block);
        },
        TARGET,
        () -> new RetryBudget(RetryPolicy.DEFAULT),
        new RejectedBlockStore("", TARGET),
        new RecordedMetrics().inserts());
  }

  private static List<PendingBlock> blocks(int count) {
    List<PendingBlock> blocks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      blocks.add(new SealedBlock(TOKENS.get(), Shard.ONLY, 0, 1, 1, new byte[32], new byte[] {7}));
    }
    return blocks;
  }

  private static void awaitBarrier(CyclicBarrier barrier) throws InterruptedException {
    try {
      barrier.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (BrokenBarrierException | TimeoutException e) {
      throw new AssertionError("no other block was inserted at the same time", e);
    }
  }

  private void awaitAttempts(int blocks) {
    Awaitility.await(blocks + " attempts")
        .atMost(Duration.ofSeconds(TIMEOUT_SECONDS))
        .until(() -> attempted.size() >= blocks);
  }

  /** Waits until the thread of the rejected block has ended its work. */
  private static void awaitIdle(AtomicReference<Thread> thread) {
    Awaitility.await("the end of the rejected insert")
        .atMost(Duration.ofSeconds(TIMEOUT_SECONDS))
        .until(() -> thread.get() != null && thread.get().getState() == Thread.State.WAITING);
  }

  private static void await(CountDownLatch latch) throws InterruptedException {
    assertThat(latch.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
  }
}
