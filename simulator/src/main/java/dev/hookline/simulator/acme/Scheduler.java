package dev.hookline.simulator.acme;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the steps of a discrete-event simulation in time order, and supplies its random numbers.
 * Working time is Monday to Friday from 08:00 to 18:00 UTC.
 */
final class Scheduler {

  static final Duration WORKING_WEEK = Duration.ofHours(50);

  private record Step(Instant at, long order, Consumer<Instant> action) {}

  private final PriorityQueue<Step> steps =
      new PriorityQueue<>(Comparator.comparing(Step::at).thenComparing(Step::order));
  private final SplittableRandom random;
  private final Instant end;
  private long scheduledSteps;

  Scheduler(long seed, Instant end) {
    this.random = new SplittableRandom(seed);
    this.end = end;
  }

  /**
   * Schedules an action, which receives its scheduled time as the argument. Actions at or after the
   * end of the simulation are dropped.
   */
  void at(Instant at, Consumer<Instant> action) {
    if (at.isBefore(end)) {
      steps.add(new Step(at.truncatedTo(ChronoUnit.SECONDS), scheduledSteps++, action));
    }
  }

  /** Schedules an action after a random amount of working time. */
  void afterWork(Instant from, Duration median, Consumer<Instant> action) {
    at(plusWork(from, randomDuration(median)), action);
  }

  /** Runs the next step. Returns false if no step is left. */
  boolean runNext() {
    Step step = steps.poll();
    if (step != null) {
      step.action.accept(step.at);
    }
    return step != null;
  }

  /** Returns a random duration, which is between half and twice the median 95% of the time. */
  Duration randomDuration(Duration median) {
    return Duration.ofSeconds((long) (median.toSeconds() * Math.exp(0.35 * random.nextGaussian())));
  }

  boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  int randomInt(int bound) {
    return random.nextInt(bound);
  }

  /** Returns a random element. Earlier elements are more likely. */
  <T> T pick(List<T> list) {
    return list.get((int) (list.size() * Math.pow(random.nextDouble(), 1.5)));
  }

  /** Returns the time at which the given amount of working time has passed since {@code from}. */
  static Instant plusWork(Instant from, Duration work) {
    Instant at = from;
    Duration remaining = work;
    while (true) {
      Instant nextHour = at.truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.HOURS);
      if (isWorkingHour(at)) {
        if (at.plus(remaining).isBefore(nextHour)) {
          return at.plus(remaining);
        }
        remaining = remaining.minus(Duration.between(at, nextHour));
      }
      at = nextHour;
    }
  }

  /** Returns the working time of a period, in whole hours. */
  static Duration workBetween(Instant from, Instant to) {
    return Duration.ofHours(
        Stream.iterate(from, to::isAfter, hour -> hour.plus(1, ChronoUnit.HOURS))
            .filter(Scheduler::isWorkingHour)
            .count());
  }

  private static boolean isWorkingHour(Instant at) {
    OffsetDateTime time = at.atOffset(ZoneOffset.UTC);
    return time.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0
        && time.getHour() >= 8
        && time.getHour() < 18;
  }
}
