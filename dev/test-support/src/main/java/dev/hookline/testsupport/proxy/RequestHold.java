package dev.hookline.testsupport.proxy;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Delays requests in a {@link FaultyProxy} until it is released or a timeout passes. The server has
 * not received their whole head. Thread-safe.
 */
public final class RequestHold implements AutoCloseable {
  private final String marker;
  private final Duration timeout;
  private final AtomicLong left;
  private final AtomicLong held = new AtomicLong();
  private final CountDownLatch released = new CountDownLatch(1);

  /** The start of the wait of each waiting request. */
  private final Map<Long, Long> waitingSince = new ConcurrentHashMap<>();

  private volatile boolean answered;

  /** Holds the first {@code max} matching requests, each for up to {@code timeout}. */
  RequestHold(String marker, Duration timeout, long max) {
    this.marker = Objects.requireNonNull(marker, "marker");
    this.timeout = timeout;
    this.left = new AtomicLong(max);
  }

  /** The number of requests held so far, including those that were released. */
  public long held() {
    return held.get();
  }

  /**
   * The number of requests that wait now.
   *
   * @param max ignores requests that wait longer: their client may be gone, which the proxy does
   *     not notice while it holds them
   */
  public long waitingCount(Duration max) {
    long now = System.nanoTime();
    return waitingSince.values().stream().filter(since -> now - since <= max.toNanos()).count();
  }

  /** Whether the server has answered a held request, even if the client is gone. */
  public boolean answered() {
    return answered;
  }

  /** Releases all held requests and holds no more. */
  public void release() {
    released.countDown();
  }

  @Override
  public void close() {
    release();
  }

  boolean claim(String requestHead) {
    return !isReleased() && requestHead.contains(marker) && left.getAndDecrement() > 0;
  }

  void markAnswered() {
    answered = true;
  }

  /** Whether it was released or its timeout has passed. */
  public boolean isReleased() {
    return released.getCount() == 0;
  }

  void await() throws InterruptedException {
    long number = held.incrementAndGet();
    waitingSince.put(number, System.nanoTime());
    try {
      if (!released.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        release(); // the others have waited about as long
      }
    } finally {
      waitingSince.remove(number);
    }
  }
}
