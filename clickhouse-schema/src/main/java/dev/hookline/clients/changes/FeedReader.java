package dev.hookline.clients.changes;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.function.Supplier;

/**
 * Follows the feed for a reader that also writes, and must see its own writes. The worker's tasks
 * share a supplier whose position stands still while no event arrives, so such a reader reads a
 * position of its own after it has written. The positions never go back. Thread-safe.
 */
public final class FeedReader {

  private final ClickHouseClient client;
  private final Supplier<FeedPosition> shared;
  private FeedPosition lastShared = FeedPosition.START;
  private long refreshStartNanos = System.nanoTime();
  private volatile FeedPosition latest = FeedPosition.START;

  /** Creates an instance, without contacting ClickHouse. */
  public FeedReader(ClickHouseClient client, Supplier<FeedPosition> shared) {
    this.client = client;
    this.shared = shared;
  }

  /** Takes the shared position if it is new, and returns the latest position. */
  public synchronized FeedPosition poll() {
    FeedPosition next = shared.get();
    if (!next.equals(lastShared)) {
      // If it seems older, it was read before our own, or the clock was set back.
      latest = next.readAt().isAfter(latest.readAt()) ? next : FeedPosition.read(client);
      lastShared = next;
    }
    return latest;
  }

  /** Returns a position that covers all writes so far. Callers that wait together share a read. */
  public FeedPosition refresh() {
    long calledNanos = System.nanoTime();
    synchronized (this) {
      if (refreshStartNanos - calledNanos <= 0) {
        long start = System.nanoTime();
        latest = FeedPosition.read(client);
        refreshStartNanos = start;
      }
      return latest;
    }
  }

  /** Returns the latest position, without a query. */
  public FeedPosition latest() {
    return latest;
  }
}
