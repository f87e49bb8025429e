package dev.hookline.sink.clickhouse.internal.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A fake clock. Only {@link #sleep} advances it, without blocking. */
public final class FakeTimeSource implements TimeSource {
  private final List<Duration> waits = new ArrayList<>();
  private Duration now = Duration.ZERO;

  @Override
  public long nanoTime() {
    return now.toNanos();
  }

  @Override
  public void sleep(Duration duration) {
    waits.add(duration);
    now = now.plus(duration);
  }

  /** The single waits, in order. */
  public List<Duration> waits() {
    return waits;
  }

  /** The sum of all waits. */
  public Duration waited() {
    return now;
  }
}
