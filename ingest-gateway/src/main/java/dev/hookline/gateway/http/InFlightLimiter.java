package dev.hookline.gateway.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Limits the number of in-flight requests and the memory for their bodies. Thread-safe.
 *
 * <p>A signature can be verified only after the whole body has arrived, so anyone can hold an
 * unfinished body. At a limit, a request therefore evicts older unfinished requests, the oldest
 * first. A complete body is never evicted. Large bodies leave an eighth of the memory to ordinary
 * bodies.
 */
final class InFlightLimiter {

  /** A request that holds more memory than this counts as large. */
  static final int MAX_ORDINARY_BYTES = 2 * 1024 * 1024;

  private final int maxRequests;
  private final long maxBytes;

  /** The requests whose bodies are being read, oldest first. */
  private final Set<Permit> unfinished = new LinkedHashSet<>();

  private int count;
  private long usedBytes;
  private boolean draining;

  InFlightLimiter(int maxRequests, long maxBytes) {
    this.maxRequests = maxRequests;
    this.maxBytes = maxBytes;
  }

  /** Admits a request. Returns empty while draining, or if all permits have complete bodies. */
  Optional<Permit> tryEnter() {
    Permit permit = new Permit();
    Permit evicted = null;
    synchronized (this) {
      if (draining || (count >= maxRequests && unfinished.isEmpty())) {
        return Optional.empty();
      }
      if (count >= maxRequests) {
        evicted = unfinished.iterator().next();
        evicted.revoke();
      }
      count++;
      unfinished.add(permit);
    }
    if (evicted != null) {
      evicted.onEviction.run();
    }
    return Optional.of(permit);
  }

  synchronized boolean isDraining() {
    return draining;
  }

  synchronized int count() {
    return count;
  }

  synchronized long usedBytes() {
    return usedBytes;
  }

  long maxBytes() {
    return maxBytes;
  }

  /** Stops admitting requests, and returns whether all finished within the timeout. */
  synchronized boolean drain(Duration timeout) {
    draining = true;
    long end = System.nanoTime() + timeout.toNanos();
    try {
      for (long left = timeout.toMillis(); count > 0 && left > 0; ) {
        wait(left);
        left = (end - System.nanoTime()) / 1_000_000;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return count == 0;
  }

  /**
   * One request and its memory. The memory is released separately, because Kafka's producer can
   * hold a body after the response. {@link #exit} and {@link #releaseAll} are idempotent.
   */
  final class Permit {
    private volatile Runnable onEviction = () -> {};
    private long held;
    private boolean released;
    private boolean exited;

    /**
     * Sets the action that drops the body after an eviction. It runs in the thread of a newer
     * request, never of an older request, so it may take a lock of its own request.
     */
    void onEviction(Runnable action) {
      onEviction = action;
    }

    /** Reserves more memory. Returns false and evicts nothing if that is not possible. */
    boolean reserve(long bytes) {
      return reserve(bytes, /* isBatch= */ false);
    }

    /** Reserves more memory. A batch counts as large, because it may wait for other batches. */
    boolean reserve(long bytes, boolean isBatch) {
      List<Permit> evicted = new ArrayList<>();
      synchronized (InFlightLimiter.this) {
        boolean isLarge = isBatch || held + bytes > MAX_ORDINARY_BYTES;
        long limit = isLarge ? maxBytes - maxBytes / 8 : maxBytes;
        // All bodies of this size fit into the eighth, so a large body need not evict them.
        long sparedBytes = isLarge ? maxBytes / 8 / maxRequests : 0;
        long missing = usedBytes + bytes - limit;
        for (Permit older : unfinished) {
          if (missing <= 0 || older == this) {
            break;
          }
          if (older.held > sparedBytes) {
            evicted.add(older);
            missing -= older.held;
          }
        }
        if (released || missing > 0) {
          return false;
        }
        evicted.forEach(Permit::revoke);
        held += bytes;
        usedBytes += bytes;
      }
      evicted.forEach(permit -> permit.onEviction.run());
      return true;
    }

    /** Releases {@code bytes}, or all if fewer are reserved. */
    void release(long bytes) {
      synchronized (InFlightLimiter.this) {
        usedBytes -= Math.min(bytes, held);
        held -= Math.min(bytes, held);
      }
    }

    /** Releases all memory. The request can reserve none afterwards. */
    void releaseAll() {
      synchronized (InFlightLimiter.this) {
        released = true;
        release(held);
      }
    }

    /** Protects the request from eviction. Returns false if it was evicted already. */
    boolean markBodyComplete() {
      synchronized (InFlightLimiter.this) {
        return unfinished.remove(this);
      }
    }

    /** Stops counting the request. */
    void exit() {
      synchronized (InFlightLimiter.this) {
        if (!exited) {
          exited = true;
          unfinished.remove(this);
          count--;
          InFlightLimiter.this.notifyAll();
        }
      }
    }

    private void revoke() {
      releaseAll();
      exit();
    }
  }
}
