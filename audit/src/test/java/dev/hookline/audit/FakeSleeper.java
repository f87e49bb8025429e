package dev.hookline.audit;

import dev.hookline.clients.Sleeper;
import java.time.Duration;

/** A clock that advances only in {@link #sleep}. */
public final class FakeSleeper implements Sleeper {

  private long nanos;

  @Override
  public long nanoTime() {
    return nanos;
  }

  @Override
  public void sleep(Duration length) {
    nanos += length.toNanos();
  }
}
