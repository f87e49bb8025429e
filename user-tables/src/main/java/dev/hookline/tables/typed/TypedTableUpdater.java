package dev.hookline.tables.typed;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.changes.FeedReader;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.tables.MissingValues;
import dev.hookline.tables.TableProgress;
import dev.hookline.tables.TableWatermark;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Fills one typed table in short runs, and starts over after a failure. Thread-safe. */
public final class TypedTableUpdater {

  /** A run starts no statement after this time, because new events and other tables may wait. */
  private static final Duration RUN_TIME = Duration.ofSeconds(3);

  /**
   * New events may take half as long as the run has waited for a thread, up to this time. With a
   * fixed time, a table would fall behind for good once a round brings more than it takes.
   */
  private static final Duration MAX_NEW_EVENTS_TIME = Duration.ofSeconds(30);

  private final ClickHouseClient writer;
  private final FeedReader feed;
  private final TypedTable table;
  private final MissingValueTracker missingValues;
  private CompletableFuture<Void> run = CompletableFuture.completedFuture(null);
  private @Nullable TypedTableFiller filler;
  private final AtomicLong rewrites = new AtomicLong();
  private volatile TableProgress progress;
  private volatile String error = "";

  /** Creates an instance, without contacting ClickHouse. */
  public TypedTableUpdater(ClickHouseClient writer, FeedReader feed, TypedTable table) {
    this.writer = writer;
    this.feed = feed;
    this.table = table;
    this.missingValues = new MissingValueTracker(writer, table);
    this.progress = TableProgress.unknown(table.checksum());
  }

  /** Starts a run up to the feed's latest position, unless the previous run has not ended. */
  public synchronized void startIfIdle(Executor executor) {
    if (run.isDone()) {
      long queuedNanos = System.nanoTime();
      run =
          CompletableFuture.runAsync(
              () -> fill(feed.latest(), System.nanoTime() - queuedNanos), executor);
    }
  }

  /** Returns the progress after the last run. */
  public TableProgress progress() {
    return progress;
  }

  /**
   * Returns a number that is 0 while this updater has only added rows, and grows whenever rows may
   * have been replaced or lost. Read it after {@link #progress}.
   */
  public long rewrites() {
    return rewrites.get();
  }

  /** Returns whether no run is active, and the next would continue the last at this position. */
  public synchronized boolean isIdleAt(FeedPosition position) {
    return run.isDone() && filler != null && filler.canContinue(position);
  }

  /** Returns the last run's error, which may quote a payload, or an empty string. */
  public String error() {
    return error;
  }

  private void fill(FeedPosition position, long waitedNanos) {
    long newEventsNanos =
        Math.clamp(waitedNanos / 2, RUN_TIME.toNanos(), MAX_NEW_EVENTS_TIME.toNanos());
    String view = writer.database() + "_own." + table.name();
    try {
      if (filler == null || !filler.canContinue(position)) {
        publishUnknown(progress.failure());
        if (filler != null) {
          rewrites.incrementAndGet();
        }
        filler = new TypedTableFiller(writer, table, position);
      }
      long replacements = filler.replacements();
      if (filler.fill(position, RUN_TIME, Duration.ofNanos(newEventsNanos))) {
        filler.followParts(feed.refresh());
      }
      if (filler.replacements() != replacements) {
        rewrites.incrementAndGet();
      }
      long lost = filler.lostRows();
      String failure = lost == 0 ? "" : LostRowFinder.describe(view, lost);
      MissingValues missing = missingValues.update(position, filler.parts(), filler.generation());
      progress =
          new TableProgress(
              progress.id(), filler.watermark(), 0, filler.generation(), failure, missing);
      error = "";
    } catch (RuntimeException e) {
      filler = null;
      rewrites.incrementAndGet();
      error = "cannot fill %s: %.300s".formatted(view, e.getMessage());
      String failure =
          view
              + " cannot be filled. Run 'hookline migrate', or remove the cause that 'hookline status' shows.";
      publishUnknown(ClickHouseException.isTransient(e) ? progress.failure() : failure);
    }
  }

  private void publishUnknown(String failure) {
    progress =
        new TableProgress(progress.id(), TableWatermark.UNKNOWN, 0, 0, failure, progress.missing());
  }
}
