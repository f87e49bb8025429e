package dev.hookline.testsupport.proxy;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Delays requests in a {@link FaultyProxy} until it is released or a time limit passes. The server
 * has not received their whole head. Thread-safe.
 */
public final class RequestHold implements AutoCloseable {
  private final String marker;
  private final Duration bound;
  private final AtomicLong left;
  private final AtomicLong held = new AtomicLong();
  private final CountDownLatch released = new CountDownLatch(1);

  /** The start of the wait of each waiting request. */
  private final Map<Long, Long> standing = new ConcurrentHashMap<>();

  private volatile boolean answered;

  /**
   * @param bound the longest wait of a request
   * @param most the number of requests to hold; later ones pass
   */
  RequestHold(String marker, Duration bound, long most) {
    this.marker = Objects.requireNonNull(marker, "marker");
    this.bound = bound;
    this.left = new AtomicLong(most);
  }

  /** The number of requests held so far, including those that went on. */
  public long held() {
    return held.get();
  }

  /**
   * The number of requests that wait now.
   *
   * @param most ignores requests that wait longer: their client may be gone, which the proxy does
   *     not notice while it holds them
   */
  public long waitingCount(Duration most) {
    long now = System.nanoTime();
    return standing.values().stream().filter(since -> now - since <= most.toNanos()).count();
  }

  /** Whether the server has answered a held request, even if the client is gone. */
  public boolean answered() {
    return answered;
  }

  /** Lets all requests go on, now and later. */
  public void release() {
    released.countDown();
  }

  @Override
  public void close() {
    release();
  }

  /** Whether to hold this request. */
  boolean claim(String requestHead) {
    return !isReleased() && requestHead.contains(marker) && left.getAndDecrement() > 0;
  }

  void wasAnswered() {
    answered = true;
  }

  /** Whether it was released or its time limit has passed. */
  public boolean isReleased() {
    return released.getCount() == 0;
  }

  /** Blocks the calling thread. */
  void await() throws InterruptedException {
    long number = held.incrementAndGet();
    standing.put(number, System.nanoTime());
    try {
      if (!released.await(bound.toMillis(), TimeUnit.MILLISECONDS)) {
        release(); // the others have waited about as long
      }
    } finally {
      standing.remove(number);
    }
  }
}
