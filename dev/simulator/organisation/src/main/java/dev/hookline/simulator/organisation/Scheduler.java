package dev.hookline.simulator.organisation;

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

/** Runs planned steps in order of time and keeps only those that are still to come. */
public final class Scheduler {

  private record Step(Instant at, long order, Consumer<Instant> action) {}

  private final PriorityQueue<Step> steps =
      new PriorityQueue<>(Comparator.comparing(Step::at).thenComparing(Step::order));
  private final SplittableRandom random;
  private final Instant end;
  private long planned;

  public Scheduler(long seed, Instant end) {
    this.random = new SplittableRandom(seed);
    this.end = end;
  }

  /** Plans a step, which gets its time. One after the end is dropped. */
  public void at(Instant at, Consumer<Instant> action) {
    if (at.isBefore(end)) {
      steps.add(new Step(at.truncatedTo(ChronoUnit.SECONDS), planned++, action));
    }
  }

  /** Plans what a machine does. Few take much longer than the median. */
  void after(Instant from, Duration median, Consumer<Instant> action) {
    double factor = Math.min(30, Math.exp(random.nextGaussian()));
    at(from.plusMillis((long) (median.toMillis() * factor)), action);
  }

  /** Plans what a person does, which waits for working hours. */
  void atWork(Instant from, Duration median, Consumer<Instant> action) {
    after(
        from,
        median,
        at -> {
          if (isWorkingHour(at)) {
            action.accept(at);
          } else {
            Instant morning = at;
            while (!isWorkingHour(morning)) {
              morning = morning.plus(1, ChronoUnit.HOURS);
            }
            at(morning.plusSeconds(below(3 * 3600)), action);
          }
        });
  }

  /** Returns a time around a median: between half and twice as long, in 19 of 20 cases. */
  public Duration around(Duration median) {
    return Duration.ofSeconds((long) (median.toSeconds() * Math.exp(0.35 * random.nextGaussian())));
  }

  /** Plans a step for when about this much working time has passed. */
  public void afterWork(Instant from, Duration median, Consumer<Instant> action) {
    at(plusWork(from, around(median)), action);
  }

  /** Adds working time, which is Monday to Friday from 08:00 to 18:00 UTC. */
  public static Instant plusWork(Instant from, Duration work) {
    Instant at = from;
    Duration left = work;
    while (true) {
      Instant nextHour = at.truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.HOURS);
      if (isWorkingHour(at)) {
        if (at.plus(left).isBefore(nextHour)) {
          return at.plus(left);
        }
        left = left.minus(Duration.between(at, nextHour));
      }
      at = nextHour;
    }
  }

  /** Runs the next step. Returns false if none is left. */
  public boolean runNext() {
    Step step = steps.poll();
    if (step != null) {
      step.action.accept(step.at);
    }
    return step != null;
  }

  public boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  public int below(int bound) {
    return random.nextInt(bound);
  }

  /** One of a list; the first ones are more frequent. */
  public <T> T any(List<T> list) {
    return list.get((int) (list.size() * Math.pow(random.nextDouble(), 1.5)));
  }

  static boolean isWorkingHour(Instant at) {
    OffsetDateTime time = at.atOffset(ZoneOffset.UTC);
    return time.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0
        && time.getHour() >= 8
        && time.getHour() < 18;
  }
}
