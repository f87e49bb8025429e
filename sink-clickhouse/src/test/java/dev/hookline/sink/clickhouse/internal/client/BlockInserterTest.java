package dev.hookline.sink.clickhouse.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.sink.clickhouse.BlockNotWrittenException;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Written;
import dev.hookline.sink.clickhouse.internal.settings.RetryPolicy;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows what an operator sees of a block that the server keeps rejecting, and can do about it. */
class BlockInserterTest {
  private static final TargetTable TARGET =
      new TargetTable("db", "t", TableSchema.of(Column.of("n", "UInt8")), "");
  private static final Failed NO_MEMORY =
      new Failed(FailureKind.RETRYABLE, 241, new IOException("memory limit\nexceeded"));

  private final RecordedMetrics metrics = new RecordedMetrics();
  private final SealedBlock block = ServerConnectionTest.block(3);

  @TempDir Path directory;

  @Test
  void theRootCauseNamesTableBlockErrorAndFixInOneLine() {
    assertThatThrownBy(() -> insert(block, sent -> NO_MEMORY))
        .isInstanceOf(BlockNotWrittenException.class)
        .hasNoCause()
        .hasMessageNotContaining("\n")
        .hasMessageContainingAll(
            "db.t",
            block.token().toString(),
            "code 241",
            "memory limit exceeded",
            "create the file " + directory.resolve("db.t/skip"));
  }

  @Test
  void reportsTheErrorCodeWhileItRetries() throws Exception {
    List<Long> codes = new ArrayList<>();

    insert(
        block,
        sent -> {
          codes.add(metrics.gauge("retryingErrorCode"));
          return codes.size() < 3 ? NO_MEMORY : new Written();
        });

    assertThat(codes).containsExactly(0L, 241L, 241L);
    assertThat(metrics.gauge("retryingErrorCode")).isZero();
    assertThat(metrics.gauge("retryingTimeMs")).isZero();
  }

  @Test
  void savesAndSkipsOneBlockOnRequestAlsoAfterARestore() throws Exception {
    requestSkip();

    insert(block, sent -> NO_MEMORY);
    insert(block, sent -> NO_MEMORY);

    assertThat(directory.resolve("db.t/" + block.token() + ".rowbinary.lz4"))
        .hasBinaryContent(block.frame());
    assertThat(metrics.count("blocksSkipped")).isEqualTo(2);
    assertThatThrownBy(() -> insert(ServerConnectionTest.block(2), sent -> NO_MEMORY))
        .isInstanceOf(BlockNotWrittenException.class);
  }

  @Test
  void doesNotSkipABlockBecauseTheServerIsDown() throws Exception {
    requestSkip();

    assertThatThrownBy(
            () ->
                insert(
                    block,
                    sent -> new Failed(FailureKind.RETRYABLE, 0, new IOException("refused"))))
        .hasMessageContaining("make the server reachable");
  }

  private void requestSkip() throws IOException {
    Files.createFile(Files.createDirectories(directory.resolve("db.t")).resolve("skip"));
  }

  private void insert(SealedBlock toInsert, InsertAttempt server) throws Exception {
    BlockInserter inserter =
        new BlockInserter(
            server,
            TARGET,
            () -> new RetryBudget(RetryPolicy.DEFAULT, new FakeTimeSource(), () -> 0),
            new RejectedBlockStore(directory.toString()),
            metrics.inserts());
    inserter.insert(toInsert, inserter.newRetryBudget());
  }
}
