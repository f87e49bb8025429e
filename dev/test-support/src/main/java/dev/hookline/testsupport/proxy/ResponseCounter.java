package dev.hookline.testsupport.proxy;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the responses in a {@link FaultyProxy} whose head contains the given text, such as a
 * status or an error code. Thread-safe.
 */
public final class ResponseCounter implements AutoCloseable {
  private final String marker;
  private final String text;
  private final AtomicLong seen = new AtomicLong();
  private volatile boolean closed;

  ResponseCounter(String marker, String text) {
    this.marker = marker;
    this.text = text.toLowerCase(Locale.ROOT);
  }

  public long seen() {
    return seen.get();
  }

  @Override
  public void close() {
    closed = true;
  }

  boolean isClosed() {
    return closed;
  }

  boolean matches(String requestHead) {
    return !closed && requestHead.contains(marker);
  }

  /** Counts the response if its head contains the text, in upper or lower case. */
  void onResponse(String responseHead) {
    if (responseHead.toLowerCase(Locale.ROOT).contains(text)) {
      seen.incrementAndGet();
    }
  }
}
