package dev.hookline.cli.audit;

import dev.hookline.cli.Waiting;
import java.time.Duration;

/** Time that passes only during a pause. */
final class ManualTime implements Waiting {

  private long nanos;

  @Override
  public long nanoTime() {
    return nanos;
  }

  @Override
  public void pause(Duration length) {
    nanos += length.toNanos();
  }

  long seconds() {
    return Duration.ofNanos(nanos).toSeconds();
  }
}
