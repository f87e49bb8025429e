package dev.hookline.testsupport.proxy;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Delays matching requests in a {@link FaultyProxy} until {@link #release} is called or one of them
 * has waited for 5 minutes. The server cannot start on a held request, because it has not received
 * all of the headers. Thread-safe.
 */
public final class RequestHold implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final String marker;
  private final boolean single;
  private final AtomicLong remainingRequests;
  private final AtomicLong held = new AtomicLong();
  private final CountDownLatch released = new CountDownLatch(1);

  /** For each waiting request, the {@link System#nanoTime} at which its wait began. */
  private final Map<Long, Long> waitingSince = new ConcurrentHashMap<>();

  /** Holds the first {@code max} matching requests, each for up to 5 minutes. */
  RequestHold(String marker, long max) {
    this.marker = Objects.requireNonNull(marker, "marker");
    this.single = max == 1;
    this.remainingRequests = new AtomicLong(max);
  }

  /** Returns the number of requests held so far, including those that were released. */
  public long held() {
    return held.get();
  }

  /**
   * Returns the number of requests that are being held and have waited for at most {@code maxAge}.
   * The limit lets a test ignore requests whose client has probably timed out, which the proxy
   * cannot detect.
   */
  public long waitingCount(Duration maxAge) {
    long now = System.nanoTime();
    return waitingSince.values().stream().filter(since -> now - since <= maxAge.toNanos()).count();
  }

  /** Releases all held requests and holds no more. */
  public void release() {
    released.countDown();
  }

  @Override
  public void close() {
    release();
  }

  boolean isSingle() {
    return single;
  }

  boolean claim(String requestHead) {
    return !isReleased() && requestHead.contains(marker) && remainingRequests.getAndDecrement() > 0;
  }

  /** Returns whether the hold was released or its timeout has passed. */
  public boolean isReleased() {
    return released.getCount() == 0;
  }

  void await() throws InterruptedException {
    long number = held.incrementAndGet();
    waitingSince.put(number, System.nanoTime());
    try {
      if (!released.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        release(); // the other requests have waited about as long
      }
    } finally {
      waitingSince.remove(number);
    }
  }
}
