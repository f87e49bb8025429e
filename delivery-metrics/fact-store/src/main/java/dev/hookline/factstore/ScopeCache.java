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
 * Keeps the busy delivery scopes in memory, and bounds the heap of all facts. The scope that was
 * unused for the longest time makes room for a computation. Thread-safe.
 */
final class ScopeCache {

  /**
   * What an update leaves for the next update.
   *
   * @param workflows the deploying workflows of each repository whose objects it has
   * @param bytesPerObject without the links and rows, whose number depends on the services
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

    void computeFromNothing(FactSink facts) {
      rows.retractAll();
      computed.compute(objects.all(), facts);
    }
  }

  /** A computation needs more heap than it may have. */
  static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooLargeException(long maxBytes) {
      super(
          "it needs more than %d MiB of heap; raise HOOKLINE_WORKER_HEAP (Helm: worker.heapMiB)"
              .formatted(maxBytes >> 20));
    }
  }

  /** The estimated heap of one computation. {@link #accept} adds bytes, and throws at the limit. */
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

    /** Takes over the bytes of a cache entry. They count only against the whole heap. */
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

  /** Small scopes are computed beside a large scope, so they get only a part of the heap. */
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

  /** Takes an entry out, so that a failed update leaves nothing behind. */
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
