package dev.hookline.worker;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.tables.TableProgress;
import dev.hookline.tables.TableUpdater;
import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs the {@link TableUpdater}. A broken table does not fail the task, because a worker that is
 * not ready would stop a deployment. The status reads each table's progress instead.
 */
final class UserTablesTask implements PeriodicTask {

  static final Duration INTERVAL = Duration.ofSeconds(2);

  /** How long the worker waits for {@link #close}, of which the active runs get half. */
  static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

  /** Each statement uses one of ClickHouse's cores. */
  private static final int MAX_CONCURRENT_FILLS = 4;

  private final ExecutorService executor = Executors.newFixedThreadPool(MAX_CONCURRENT_FILLS);
  private final ExecutorService aggregateExecutor =
      Executors.newFixedThreadPool(MAX_CONCURRENT_FILLS);
  private final TableUpdater updater;

  UserTablesTask(ClickHouseClient writer) {
    this(writer, () -> FeedPosition.read(writer));
  }

  UserTablesTask(ClickHouseClient writer, Supplier<FeedPosition> feed) {
    this.updater = new TableUpdater(writer, feed, executor, aggregateExecutor);
  }

  @Override
  public void runOnce() {
    updater.poll();
  }

  List<TableProgress> progress() {
    return updater.progress();
  }

  @Override
  public String warning() {
    return String.join("; ", updater.errors());
  }

  @Override
  public void close() {
    executor.shutdown();
    aggregateExecutor.shutdown();
    long deadline = System.nanoTime() + STOP_TIMEOUT.dividedBy(2).toNanos();
    try {
      executor.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      aggregateExecutor.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      updater.savePositions();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      executor.shutdownNow();
      aggregateExecutor.shutdownNow();
    }
  }
}
