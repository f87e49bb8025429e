package dev.hookline.gateway.http;

import java.time.Duration;

/** The deadline of a request, measured from the arrival of its headers. */
record Deadline(long endNanos) {

  static Deadline in(Duration timeout) {
    return new Deadline(System.nanoTime() + timeout.toNanos());
  }

  /** The remaining time; never negative. */
  Duration remaining() {
    return Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()));
  }
}
