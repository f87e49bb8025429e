package dev.hookline.sink.clickhouse.internal.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.sink.clickhouse.internal.block.BlockToken;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.Shard;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.flink.api.common.JobID;
import org.junit.jupiter.api.Test;

class UncommittedBlocksTest {
  private static final Supplier<BlockToken> TOKENS = BlockToken.source();

  private final UncommittedBlocks.Key key =
      new UncommittedBlocks.Key(UUID.randomUUID(), new JobID(), 0, 1, 0);

  @Test
  void countsBlocksUntilTheyAreCommitted() {
    UncommittedBlocks writer = UncommittedBlocks.ofWriter(key);
    UncommittedBlocks committer = UncommittedBlocks.ofCommitter(key);
    SealedBlock first = block(10, 1000);
    SealedBlock second = block(20, 2000);
    writer.sealed(first);
    writer.emitted();
    writer.sealed(second);
    writer.emitted();
    assertThat(writer.bytes()).as("the first checkpoint was aborted").isEqualTo(30);
    assertThat(writer.oldestSealedAtMillis()).hasValue(1000);

    committer.committed(first.token());
    assertThat(writer.bytes()).isEqualTo(20);
    assertThat(writer.oldestSealedAtMillis()).hasValue(2000);
    committer.committed(second.token());
    committer.committed(TOKENS.get());

    assertThat(writer.bytes()).isZero();
    assertThat(writer.oldestSealedAtMillis()).isEmpty();
    writer.release();
    committer.release();
  }

  @Test
  void aWriterWaitsOnlyForARunningCommitOfTheGivenAge() throws Exception {
    UncommittedBlocks shared = UncommittedBlocks.ofCommitter(key);
    shared.awaitCommitOlderThan(Duration.ZERO);
    shared.commitStarted();
    shared.awaitCommitOlderThan(Duration.ofHours(1));

    FutureTask<Void> waiting =
        new FutureTask<>(
            () -> {
              shared.awaitCommitOlderThan(Duration.ZERO);
              return null;
            });
    Thread writer = new Thread(waiting);
    writer.start();
    await().atMost(Duration.ofMinutes(2)).until(() -> writer.getState() == Thread.State.WAITING);
    shared.commitEnded();

    waiting.get(2, TimeUnit.MINUTES);
    shared.release();
  }

  @Test
  void removesHandedOverBlocksIfTheCommitterIsInAnotherJvm() {
    UncommittedBlocks writer = UncommittedBlocks.ofWriter(key);
    writer.sealed(block(10, 1000));
    assertThat(writer.bytes()).isEqualTo(10);

    writer.emitted();

    assertThat(writer.bytes()).isZero();
    writer.release();
  }

  @Test
  void startsEmptyForEachAttempt() {
    UncommittedBlocks first = UncommittedBlocks.ofWriter(key);
    first.sealed(block(10, 1000));
    UncommittedBlocks second =
        UncommittedBlocks.ofWriter(
            new UncommittedBlocks.Key(key.sinkId(), key.job(), key.subtask(), 1, 1));

    assertThat(second.bytes()).isZero();
    first.release();
    second.release();
  }

  /** After a JobManager failover attempts are numbered from 0 again. */
  @Test
  void startsEmptyIfAnOldAttemptHasTheSameNumber() {
    UncommittedBlocks old = UncommittedBlocks.ofWriter(key);
    UncommittedBlocks oldCommitter = UncommittedBlocks.ofCommitter(key);
    old.sealed(block(10, 1000));
    UncommittedBlocks writer = UncommittedBlocks.ofWriter(key);
    UncommittedBlocks committer = UncommittedBlocks.ofCommitter(key);
    old.release();
    oldCommitter.release();

    assertThat(writer.bytes()).isZero();
    writer.release();
    committer.release();
  }

  @Test
  void removesHandedOverBlocksIfTheCommitterHasAnotherParallelism() {
    UncommittedBlocks writer =
        UncommittedBlocks.ofWriter(new UncommittedBlocks.Key(key.sinkId(), key.job(), 1, 4, 0));
    UncommittedBlocks other =
        UncommittedBlocks.ofCommitter(new UncommittedBlocks.Key(key.sinkId(), key.job(), 1, 2, 0));
    writer.sealed(block(10, 1000));

    writer.emitted();

    assertThat(writer.bytes()).isZero();
    writer.release();
    other.release();
  }

  @Test
  void isRemovedWhenBothTasksAreClosed() {
    int before = UncommittedBlocks.shared();
    UncommittedBlocks writer = UncommittedBlocks.ofWriter(key);
    UncommittedBlocks committer = UncommittedBlocks.ofCommitter(key);
    assertThat(committer).isSameAs(writer);

    writer.release();
    assertThat(UncommittedBlocks.shared()).isEqualTo(before + 1);
    committer.release();
    assertThat(UncommittedBlocks.shared()).isEqualTo(before);
  }

  private static SealedBlock block(int bytes, long sealedAt) {
    return new SealedBlock(
        TOKENS.get(), Shard.ONLY, sealedAt, 1, bytes, new byte[32], new byte[bytes]);
  }
}
