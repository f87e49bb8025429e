package dev.hookline.tables.aggregate;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.changes.FeedReader;
import dev.hookline.clients.changes.TablePosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.MissingValues;
import dev.hookline.tables.TableProgress;
import dev.hookline.tables.Watermark;
import dev.hookline.tables.aggregate.AggregateBuild.Result;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one aggregate up to date in short runs. It adds the typed table's new rows, and rebuilds
 * the aggregate whenever older rows may have changed: at its own start, after a backfill, and after
 * a mutation or a removed part. A run with nothing to do sends no query. Thread-safe.
 */
public final class AggregateUpdater {
  private static final Duration BUILD_TIME_PER_RUN = Duration.ofSeconds(3);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  /** A rollup's refresh, and any failed work, is followed by a pause this many times as long. */
  private static final int PAUSE_FACTOR = 3;

  private final ClickHouseClient writer;
  private final FeedReader feed;
  private final Aggregate aggregate;
  private final AggregateStore store;
  private final String view;
  private CompletableFuture<Void> run = CompletableFuture.completedFuture(null);
  private long nextRunNanos = System.nanoTime();

  /** All typed rows up to this position are added, or are left to a rebuild. */
  private TablePosition added;

  private TablePosition stored;
  private Optional<String> marker = Optional.empty();
  private long inputGeneration;
  private boolean needsBuild = true;
  private @Nullable AggregateBuild build;
  private long buildStartNanos;
  private String failure = "";
  private volatile TableProgress progress;
  private volatile String error = "";

  /** Starts to follow an aggregate from a position, without contacting ClickHouse. */
  public AggregateUpdater(
      ClickHouseClient writer, FeedReader feed, Aggregate aggregate, FeedPosition first) {
    this.writer = writer;
    this.feed = feed;
    this.aggregate = aggregate;
    this.store = new AggregateStore(writer, aggregate);
    this.view = aggregate.view(writer.database());
    this.added = first.table(aggregate.input().storedName());
    this.stored = first.table(aggregate.storedName());
    this.progress = TableProgress.unknown(aggregate.storedName());
  }

  /**
   * Starts a run, unless the previous run or its pause has not ended.
   *
   * @param input the typed table's progress, whose rows the feed's latest position covers
   */
  public synchronized void startIfIdle(TableProgress input, Executor executor) {
    if (!run.isDone()) {
      return;
    }
    FeedPosition now = feed.latest();
    needsBuild |=
        input.generation() != inputGeneration
            || !now.table(added.name()).changedPartitions(added).isEmpty();
    inputGeneration = input.generation();
    if (needsBuild || !now.table(stored.name()).changedPartitions(stored).isEmpty()) {
      publish(Watermark.UNKNOWN);
    }
    if (System.nanoTime() - nextRunNanos >= 0) {
      run = CompletableFuture.runAsync(() -> update(now, input.watermark()), executor);
    }
  }

  /** Returns the progress after the last run. */
  public TableProgress progress() {
    return progress;
  }

  /** Returns the last run's error, which may quote a value, or an empty string. */
  public String error() {
    return error;
  }

  private void update(FeedPosition now, Watermark watermark) {
    long start = System.nanoTime();
    try {
      checkStoredParts(now.table(stored.name()));
      Optional<Sql> newRows = now.table(added.name()).newRows(added);
      newRows.ifPresent(this::add);
      added = now.table(added.name());
      boolean hasSwapped = continueBuild();
      if (hasSwapped) {
        checkStoredParts(feed.refresh().table(stored.name()));
      }
      if (build == null && !needsBuild && (hasSwapped || newRows.isPresent() || !error.isEmpty())) {
        needsBuild = store.marker().isEmpty(); // a merge can hide a truncation
        failure = store.overflow().map(problem -> view + ": " + problem + ".").orElse("");
        error = "";
      }
      publish(build == null && !needsBuild ? watermark : Watermark.UNKNOWN);
    } catch (RuntimeException e) {
      error = "cannot update %s: %.300s".formatted(view, e.getMessage());
      if (!ClickHouseException.isTransient(e)) {
        failure =
            view
                + " cannot be updated. Remove the cause that 'hookline status' shows, or correct its file and run 'hookline migrate'.";
      }
      publish(Watermark.UNKNOWN);
      pause(build == null ? start : buildStartNanos, RETRY_DELAY);
      needsBuild |= build != null;
      closeBuild();
    }
  }

  /** Parts also vanish when any process swaps in a build, but that brings a new marker. */
  private void checkStoredParts(TablePosition now) {
    if (marker.isEmpty() || !now.changedPartitions(stored).isEmpty()) {
      Optional<String> earlier = marker;
      marker = store.marker();
      needsBuild |= build == null && (marker.isEmpty() || marker.equals(earlier));
    }
    stored = now;
  }

  private void add(Sql newRows) {
    long start = System.nanoTime();
    store.add(newRows);
    if (aggregate.rollup() != null) {
      pause(start, Duration.ZERO);
    }
  }

  /** Returns whether a build was swapped in. None starts while the typed table is backfilled. */
  private boolean continueBuild() {
    if (build == null && needsBuild && inputGeneration != 0) {
      build = store.newBuild();
      buildStartNanos = System.nanoTime();
      needsBuild = false;
    }
    Result result = build == null ? Result.UNFINISHED : build.advance(BUILD_TIME_PER_RUN);
    needsBuild |= result == Result.ABORTED;
    if (result != Result.UNFINISHED) {
      closeBuild();
    }
    return result == Result.SWAPPED_IN;
  }

  /** If the staging table cannot be dropped now, the next build drops it. */
  private void closeBuild() {
    AggregateBuild ended = build;
    build = null;
    if (ended != null) {
      ended.close();
    }
  }

  private void pause(long workStartNanos, Duration atLeast) {
    long now = System.nanoTime();
    nextRunNanos = now + Math.max(atLeast.toNanos(), PAUSE_FACTOR * (now - workStartNanos));
  }

  private void publish(Watermark watermark) {
    progress =
        new TableProgress(
            progress.id(), watermark, 0, buildStartNanos, failure, MissingValues.NONE);
  }
}
