package dev.hookline.testsupport.proxy;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the answers in a {@link FaultyProxy} whose head contains a text, such as a status or an
 * error code. Thread-safe.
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

  /** The number of such answers so far. */
  public long seen() {
    return seen.get();
  }

  /** Stops counting. */
  @Override
  public void close() {
    closed = true;
  }

  boolean isClosed() {
    return closed;
  }

  boolean concerns(String requestHead) {
    return !closed && requestHead.contains(marker);
  }

  /** Checks an answer; names of headers may be in upper or lower case. */
  void answered(String answerHead) {
    if (answerHead.toLowerCase(Locale.ROOT).contains(text)) {
      seen.incrementAndGet();
    }
  }
}
