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
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows what an operator sees of a block that the server keeps rejecting, and can do about it. */
class BlockInserterTest {
  private static final TargetTable TARGET =
      new TargetTable("db", "t", TableSchema.of(Column.of("n", "UInt8")), "", null);
  private static final Failed NO_MEMORY =
      new Failed(FailureKind.RETRYABLE, 241, new IOException("memory limit\n\033exceeded"));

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
            "touch the file " + directory.resolve("db.t/skip"));
  }

  @Test
  void describesTheBlockWhileItRetries() throws Exception {
    List<Object> seen = new ArrayList<>();

    insert(
        block,
        sent -> {
          seen.add(metrics.gauge("retryingBlock"));
          return seen.size() < 2 ? NO_MEMORY : new Written();
        });

    assertThat(seen.get(1)).asString().contains(block.token().toString(), "code 241", "db.t/skip");
    assertThat(metrics.gauge("retryingBlock")).isEqualTo("");
    assertThat(metrics.gauge("retryingTimeMs")).isEqualTo(0L);
  }

  @Test
  void skipsEveryRejectedBlockUntilTheRequestExpires() throws Exception {
    Path request = requestSkip();

    insert(block, sent -> NO_MEMORY);
    insert(ServerConnectionTest.block(1), sent -> NO_MEMORY);
    Instant expired = Instant.now().minus(RejectedBlockStore.MAX_SKIP_FILE_AGE).minusSeconds(5);
    Files.setLastModifiedTime(request, FileTime.from(expired));
    insert(block, sent -> NO_MEMORY); // as after a restore

    assertThatThrownBy(() -> insert(ServerConnectionTest.block(2), sent -> NO_MEMORY))
        .isInstanceOf(BlockNotWrittenException.class);
    assertThat(directory.resolve("db.t/skipped/" + block.token() + ".rowbinary.lz4"))
        .hasBinaryContent(block.frame());
    assertThat(store().skippedBlocks().getAsLong()).isEqualTo(2);
  }

  @Test
  void doesNotSkipABlockThatARetryWrites() throws Exception {
    requestSkip();
    Iterator<InsertOutcome> outcomes = List.<InsertOutcome>of(NO_MEMORY, new Written()).iterator();

    insert(block, sent -> outcomes.next());

    assertThat(store().skippedBlocks().getAsLong()).isZero();
    assertThat(metrics.count("blocksCommitted")).isOne();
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

  private RejectedBlockStore store() {
    return new RejectedBlockStore(directory.toString(), TARGET);
  }

  private Path requestSkip() throws IOException {
    return Files.createFile(Files.createDirectories(directory.resolve("db.t")).resolve("skip"));
  }

  private void insert(SealedBlock toInsert, InsertAttempt server) throws Exception {
    BlockInserter inserter =
        new BlockInserter(
            server,
            TARGET,
            () -> new RetryBudget(RetryPolicy.DEFAULT, new FakeTimeSource(), () -> 0),
            store(),
            metrics.inserts());
    inserter.insert(toInsert, inserter.newRetryBudget());
  }
}
