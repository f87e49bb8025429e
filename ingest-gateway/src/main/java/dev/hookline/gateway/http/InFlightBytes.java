package dev.hookline.gateway.http;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory for the bodies of all requests. Memory is reserved when bytes arrive, so a
 * Content-Length alone reserves nothing. Thread-safe.
 */
final class InFlightBytes {

  private final long limit;
  private final AtomicLong used = new AtomicLong();

  InFlightBytes(long limit) {
    this.limit = limit;
  }

  /** Bytes reserved now. */
  long used() {
    return used.get();
  }

  long limit() {
    return limit;
  }

  /** Opens an empty reservation. */
  Reservation open() {
    return new Reservation();
  }

  /** The memory of one request. Closing it twice has no effect. */
  final class Reservation implements AutoCloseable {
    private long held;
    private boolean closed;

    /**
     * Reserves {@code bytes} more. If that exceeds the limit or the reservation is closed, reserves
     * nothing and returns false.
     */
    synchronized boolean grow(long bytes) {
      if (closed || used.addAndGet(bytes) > limit) {
        if (!closed) {
          used.addAndGet(-bytes);
        }
        return false;
      }
      held += bytes;
      return true;
    }

    /** Releases {@code bytes}, or all if fewer are reserved. */
    synchronized void shrink(long bytes) {
      long released = Math.min(bytes, held);
      held -= released;
      used.addAndGet(-released);
    }

    @Override
    public synchronized void close() {
      closed = true;
      used.addAndGet(-held);
      held = 0;
    }
  }
}
