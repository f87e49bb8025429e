package dev.hookline.cli;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Time, so that a test can make it pass. */
public interface Waiting {

  /** The time of this machine. */
  Waiting REAL =
      new Waiting() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public void pause(Duration length) throws InterruptedException {
          // the count never falls: only an interrupt ends the wait early
          boolean never = new CountDownLatch(1).await(length.toNanos(), TimeUnit.NANOSECONDS);
          assert !never;
        }
      };

  /**
   * Nanoseconds from some start; only differences mean something.
   *
   * @return as {@link System#nanoTime}
   */
  long nanoTime();

  /**
   * Lets time pass.
   *
   * @param length how much
   * @throws InterruptedException when the thread is interrupted
   */
  void pause(Duration length) throws InterruptedException;

  /** As {@link #pause}, but an interrupt ends the command. */
  default void pauseOrFail(Duration length) {
    try {
      pause(length);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CliFailure.undecided("interrupted", e);
    }
  }
}
