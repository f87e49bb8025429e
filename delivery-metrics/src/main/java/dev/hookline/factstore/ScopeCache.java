package dev.hookline.factstore;

import dev.hookline.facts.row.FactSink;
import dev.hookline.facts.scope.DeliveryScope;
import dev.hookline.facts.scope.RepositoryKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An LRU cache of the delivery scopes that are updated incrementally. The cache and the running
 * computations share one heap budget, and entries are evicted when a computation needs the room.
 * Thread-safe.
 */
final class ScopeCache {

  /**
   * The state of a delivery scope that is kept from one update to the next.
   *
   * @param workflows the deploying workflows of each repository, at the time the objects were read
   * @param bytesPerObject the estimated heap per object. It excludes fact rows and the links from
   *     changes to deployments, which {@link StoredRows#bytes} counts.
   */
  record Entry(
      Map<RepositoryKey, List<String>> workflows,
      ObjectCache objects,
      DeliveryScope computed,
      StoredRows rows,
      long bytesPerObject) {
    long bytes() {
      return bytesPerObject * objects.size() + rows.bytes();
    }

    Entry with(DeliveryScope snapshot) {
      return new Entry(workflows, objects, snapshot, rows, bytesPerObject);
    }

    void computeFromScratch(FactSink facts) {
      rows.retractAll();
      computed.compute(objects.all(), facts);
    }
  }

  /** Thrown if a computation exceeds its share of the heap budget. */
  static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooLargeException(long maxBytes) {
      super(
          "it needs more than %d MiB of heap; raise HOOKLINE_WORKER_HEAP (Helm: worker.heapMiB)"
              .formatted(maxBytes >> 20));
    }
  }

  /**
   * Tracks the estimated heap usage of one computation. {@link #accept} adds bytes, and throws
   * {@link TooLargeException} if the total exceeds the computation's share of the heap budget.
   */
  final class Reservation implements LongConsumer, AutoCloseable {
    private long limit;
    private long bytes;

    private Reservation(long limit) {
      this.limit = limit;
    }

    @Override
    public void accept(long moreBytes) {
      bytes += moreBytes;
      use(moreBytes);
      if (bytes > limit) {
        throw new TooLargeException(maxBytes);
      }
    }

    /**
     * Charges this reservation for an entry that the computation has taken out of the cache. The
     * reservation's limit grows by the entry's size, up to the whole heap budget.
     */
    void takeOver(long cachedBytes) {
      limit = Math.min(maxBytes, limit + cachedBytes);
      accept(cachedBytes);
    }

    long bytes() {
      return bytes;
    }

    @Override
    public void close() {
      use(-bytes);
      bytes = 0;
    }
  }

  private final long maxBytes;
  private final Map<Scope, Entry> entries = new LinkedHashMap<>();
  private long usedBytes;

  ScopeCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Starts tracking the heap usage of one computation. A large computation may use the whole
   * budget. Any other is limited to a quarter, because it may run at the same time as a large one.
   */
  Reservation reserve(boolean large) {
    return new Reservation(large ? maxBytes : maxBytes / 4);
  }

  synchronized boolean contains(Scope scope) {
    return entries.containsKey(scope);
  }

  synchronized void put(Scope scope, Entry entry) {
    entries.put(scope, entry);
    use(entry.bytes());
  }

  /**
   * Removes and returns an entry, or null if there is none. An update takes its entry out while it
   * runs, so that a failure leaves no half-updated entry in the cache.
   */
  synchronized @Nullable Entry remove(Scope scope) {
    Entry entry = entries.remove(scope);
    usedBytes -= entry == null ? 0 : entry.bytes();
    return entry;
  }

  private synchronized void use(long bytes) {
    usedBytes += bytes;
    while (usedBytes > maxBytes && !entries.isEmpty()) {
      remove(entries.keySet().iterator().next());
    }
  }
}
