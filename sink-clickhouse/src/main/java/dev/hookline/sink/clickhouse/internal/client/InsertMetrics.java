package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.block.BlockToken;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.Histogram;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.runtime.metrics.DescriptiveStatisticsHistogram;

/**
 * The Flink metrics of the inserts, which the sink's reference describes.
 *
 * <p>Thread-safe, unlike Flink's own counters.
 */
public final class InsertMetrics {
  private static final int HISTOGRAM_SIZE = 256;

  private final Counter rows;
  private final Counter bytes;
  private final Counter blocks;
  private final Counter resent;
  private final Map<FailureKind, Counter> retries = new EnumMap<>(FailureKind.class);
  private final Histogram latency;

  /** The blocks that are being retried, the oldest first. */
  private final Map<BlockToken, Retry> retrying = new LinkedHashMap<>();

  private volatile long lastLatencyMillis;

  private record Retry(long sinceNanos, String description) {}

  /** Registers the metrics in {@code group}. */
  public InsertMetrics(MetricGroup group) {
    rows = group.counter("rowsCommitted");
    bytes = group.counter("bytesCommitted");
    blocks = group.counter("blocksCommitted");
    resent = group.counter("blocksResent");
    group.gauge(
        "retryingTimeMs",
        () ->
            oldestRetry()
                .map(retry -> Duration.ofNanos(System.nanoTime() - retry.sinceNanos()).toMillis())
                .orElse(0L));
    group.gauge("retryingBlock", () -> oldestRetry().map(Retry::description).orElse(""));
    for (FailureKind kind : FailureKind.values()) {
      if (kind.isRetried()) {
        retries.put(kind, group.counter("retries_" + kind.name().toLowerCase(Locale.ROOT)));
      }
    }
    latency =
        group.histogram("insertLatencyMs", new DescriptiveStatisticsHistogram(HISTOGRAM_SIZE));
  }

  /** Duration of the last successful insert; 0 before the first. */
  public long lastLatencyMillis() {
    return lastLatencyMillis;
  }

  /** Counts a block that is in the table; {@code elapsed} is the duration of the last attempt. */
  synchronized void written(SealedBlock block, Duration elapsed) {
    rows.inc(block.rows());
    bytes.inc(block.rawBytes());
    blocks.inc();
    lastLatencyMillis = elapsed.toMillis();
    latency.update(lastLatencyMillis);
  }

  /** Counts a failed attempt that is retried. */
  synchronized void retried(SealedBlock block, FailureKind kind, String description) {
    retries.get(kind).inc();
    retrying.merge(
        block.token(),
        new Retry(System.nanoTime(), description),
        (first, last) -> new Retry(first.sinceNanos(), last.description()));
  }

  /** Records that there are no more attempts for a block. */
  synchronized void ended(SealedBlock block) {
    retrying.remove(block.token());
  }

  private synchronized Optional<Retry> oldestRetry() {
    return retrying.values().stream().findFirst();
  }

  /** Counts an attempt for a block that an earlier attempt may have written. */
  public synchronized void resent() {
    resent.inc();
  }
}
