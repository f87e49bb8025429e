package dev.hookline.chaos.nemesis;

import java.time.Duration;

/**
 * Describes a fault for {@link Nemesis} to inject.
 *
 * @param choice a random number from which the injector derives its choices, such as which process
 *     or table to hit
 * @param delay the minimum time from the start of the traffic to the injection
 * @param duration how long the fault lasts before it is healed; at most 20 s, unless {@link
 *     FaultKind#isLong} is true; one-shot faults ignore it
 */
public record Fault(FaultKind kind, int choice, Duration delay, Duration duration) {

  private static final Duration MAX_DURATION = Duration.ofSeconds(20);

  /**
   * Rejects a duration above 20 s, unless {@link FaultKind#isLong} is true. The checkers'
   * tolerances assume this maximum.
   */
  public Fault {
    if (duration.isNegative() || (duration.compareTo(MAX_DURATION) > 0 && !kind.isLong())) {
      throw new IllegalArgumentException("duration must be 0 to 20 s; got " + duration);
    }
  }

  /** Maps {@link #choice} to a number from 0 to {@code bound - 1}. */
  public int choose(int bound) {
    return Math.floorMod(choice, bound);
  }

  @Override
  public String toString() {
    return kind.label() + " after " + delay.toMillis() / 1000.0 + " s";
  }
}
