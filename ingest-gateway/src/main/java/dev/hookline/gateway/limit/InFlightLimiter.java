package dev.hookline.gateway.limit;

import dev.hookline.gateway.respond.EarlyResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Limits the number of in-flight requests and the memory for their bodies. Thread-safe.
 *
 * <p>A signature can be verified only after the whole body has arrived, so an attacker could use up
 * the limits with bodies that never finish. When a limit is reached, a new request therefore evicts
 * older requests that are still being read, the oldest first. A request whose body is complete is
 * never evicted. Large bodies may use at most seven eighths of the memory, which leaves room for
 * ordinary ones.
 */
public final class InFlightLimiter {

  /** A request that holds more memory than this counts as large. */
  static final int MAX_ORDINARY_BYTES = 2 * 1024 * 1024;

  private final int maxRequests;
  private final long maxBytes;

  /** The requests whose bodies are being read, oldest first. */
  private final Set<Permit> unfinished = new LinkedHashSet<>();

  private int count;
  private long usedBytes;
  private boolean draining;

  public InFlightLimiter(int maxRequests, long maxBytes) {
    this.maxRequests = maxRequests;
    this.maxBytes = maxBytes;
  }

  /**
   * Admits a request. Returns empty while the gateway is draining, or if the limit is reached and
   * no request can be evicted.
   */
  public Optional<Permit> tryEnter() {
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

  public synchronized boolean isDraining() {
    return draining;
  }

  public synchronized int count() {
    return count;
  }

  public synchronized long usedBytes() {
    return usedBytes;
  }

  public long maxBytes() {
    return maxBytes;
  }

  /** Stops admitting requests, and returns whether all finished within the timeout. */
  public synchronized boolean drain(Duration timeout) {
    draining = true;
    Deadline deadline = Deadline.in(timeout);
    try {
      while (count > 0 && !deadline.hasPassed()) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline.remaining().toNanos());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return count == 0;
  }

  /**
   * A request's slot and its reserved memory. The two are released separately, because the Kafka
   * producer may still hold the body after the response has been sent. {@link #exit} and {@link
   * #releaseAll} are idempotent.
   */
  public final class Permit {
    private volatile Runnable onEviction = () -> {};
    private long held;
    private boolean released;
    private boolean exited;

    /**
     * Sets the action that drops the body when this request is evicted. The action may take this
     * request's lock without risking a deadlock, because it only ever runs in the thread of a newer
     * request.
     */
    public void onEviction(Runnable action) {
      onEviction = action;
    }

    /**
     * Reserves more memory, evicting older unfinished requests if necessary. If even that would not
     * free enough, it evicts nothing and returns false.
     */
    public boolean reserve(long bytes) {
      return reserve(bytes, /* isBatch= */ false);
    }

    /**
     * Like {@link #reserve(long)}, but a batch always counts as large, because it may hold its
     * memory while it waits for other batches.
     */
    public boolean reserve(long bytes, boolean isBatch) {
      List<Permit> evicted = new ArrayList<>();
      synchronized (InFlightLimiter.this) {
        boolean isLarge = isBatch || held + bytes > MAX_ORDINARY_BYTES;
        long limit = isLarge ? maxBytes - maxBytes / 8 : maxBytes;
        // A large body does not evict bodies up to this size, because even the maximum number of
        // them fits into the eighth of the memory that large bodies cannot use.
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

    /** Like {@link #reserve(long)}, but refuses the delivery instead of returning false. */
    public void reserveOrRefuse(long bytes) throws EarlyResponse {
      if (!reserve(bytes)) {
        throw EarlyResponse.busy();
      }
    }

    /** Releases {@code bytes} of memory, but no more than this request has reserved. */
    public void release(long bytes) {
      synchronized (InFlightLimiter.this) {
        usedBytes -= Math.min(bytes, held);
        held -= Math.min(bytes, held);
      }
    }

    /** Releases all memory. The request can reserve none afterwards. */
    public void releaseAll() {
      synchronized (InFlightLimiter.this) {
        released = true;
        release(held);
      }
    }

    /** Protects the request from eviction. Returns false if it was evicted already. */
    public boolean markBodyComplete() {
      synchronized (InFlightLimiter.this) {
        return unfinished.remove(this);
      }
    }

    /** Frees the request's slot, but not its memory. */
    public void exit() {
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
