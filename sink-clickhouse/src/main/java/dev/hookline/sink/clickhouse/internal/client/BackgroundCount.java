package dev.hookline.sink.clickhouse.internal.client;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Caches a slow count, and refreshes it in a background thread. A gauge must not block, because
 * Flink reads all gauges of a TaskManager on one thread, as often as once a second. Thread-safe.
 */
final class BackgroundCount implements LongSupplier {
  private final LongSupplier source;
  private final long intervalNanos;
  private volatile long value = -1;
  private volatile boolean running;
  private long startedAt;

  /**
   * Starts the first count. After that, reading the value triggers a refresh, at most once in each
   * interval.
   */
  BackgroundCount(LongSupplier source, Duration interval) {
    this.source = source;
    this.intervalNanos = interval.toNanos();
    start();
  }

  /**
   * Returns the last count; -1 if there is none yet, or if a refresh takes longer than the
   * interval.
   */
  @Override
  public synchronized long getAsLong() {
    if (System.nanoTime() - startedAt > intervalNanos) {
      if (running) {
        return -1;
      }
      start();
    }
    return value;
  }

  private synchronized void start() {
    running = true;
    startedAt = System.nanoTime();
    Thread thread = new Thread(this::count, "clickhouse-sink-skipped-blocks");
    thread.setDaemon(true);
    thread.start();
  }

  private void count() {
    long counted = -1;
    try {
      counted = source.getAsLong();
    } finally {
      value = counted;
      running = false;
    }
  }
}
