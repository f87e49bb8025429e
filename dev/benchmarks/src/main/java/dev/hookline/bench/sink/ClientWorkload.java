package dev.hookline.bench.sink;

import dev.hookline.bench.rows.BlockSealer;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.settings.BlockLimits;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Inserts prepared blocks in a loop with ClickHouse's client-v2 and the sink's settings, as a
 * baseline for the sink. Each insert has a new deduplication token, so ClickHouse stores a repeated
 * block again.
 */
final class ClientWorkload implements Workload {
  private static final long PREPARED_ROWS = 40_000;

  private final VariantTask task;
  private FutureTask<Long> sender;
  private volatile boolean finishing;

  ClientWorkload(VariantTask task) {
    this.task = task;
  }

  @Override
  public void start() {
    ExampleRows rows = ExampleRows.load();
    BlockSealer source =
        new BlockSealer(
            LongStream.range(0, PREPARED_ROWS).mapToObj(rows::row), BlockLimits.DEFAULT);
    List<SealedBlock> blocks = Stream.generate(source::next).takeWhile(Objects::nonNull).toList();
    sender = new FutureTask<>(() -> send(blocks));
    new Thread(sender, "sender").start();
  }

  private long send(List<SealedBlock> blocks) throws IOException, InterruptedException {
    long rowsWritten = 0;
    try (BareInserter inserter =
        new BareInserter(task.url(), task.password(), VariantTask.DATABASE)) {
      for (int number = 0; !finishing; number++) {
        SealedBlock block = blocks.get(number % blocks.size());
        inserter.insert(VariantTask.TABLE, UUID.randomUUID().toString(), block.frame());
        rowsWritten += block.rows();
      }
    }
    return rowsWritten;
  }

  @Override
  public long finish() throws Exception {
    finishing = true;
    return sender.get(2, TimeUnit.MINUTES);
  }
}
