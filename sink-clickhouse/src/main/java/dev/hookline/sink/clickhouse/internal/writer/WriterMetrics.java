package dev.hookline.sink.clickhouse.internal.writer;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.commit.UncommittedBlocks;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.groups.SinkWriterMetricGroup;

/** The Flink metrics of a writer, which the sink's reference describes. */
final class WriterMetrics {
  private final Counter rows;
  private final Counter bytes;
  private final Counter blocks;
  private final Counter backPressure;

  WriterMetrics(SinkWriterMetricGroup group) {
    rows = group.getNumRecordsSendCounter();
    bytes = group.getNumBytesSendCounter();
    blocks = group.counter("blocksSealed");
    backPressure = group.counter("backPressureTimeMs");
  }

  /** Registers size and age of the uncommitted blocks. */
  static void register(UncommittedBlocks uncommitted, SinkWriterMetricGroup group) {
    group.gauge("uncommittedBytes", uncommitted::bytes);
    group.gauge("blockFilesBytes", uncommitted::fileBytes);
    group.gauge(
        "oldestUncommittedBlockAgeMs",
        () -> {
          long now = System.currentTimeMillis();
          return Math.max(0, now - uncommitted.oldestSealedAtMillis().orElse(now));
        });
  }

  void sealed(SealedBlock block) {
    rows.inc(block.rows());
    bytes.inc(block.rawBytes());
    blocks.inc();
  }

  /** Adds time for which the sink blocked the stream. */
  void backPressure(long millis) {
    backPressure.inc(millis);
  }
}
