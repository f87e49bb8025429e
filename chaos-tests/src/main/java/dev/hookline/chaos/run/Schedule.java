package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.Fault;
import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.FaultKind.Requirement;
import dev.hookline.chaos.nemesis.HostFault;
import dev.hookline.chaos.nemesis.PipelineFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * A sequence of faults that is generated from a random seed. Schedules with consecutive seeds begin
 * with different kinds of fault in turn, so that a long run covers every kind.
 *
 * @param brokers the number of brokers that the stack needs: 1 or 3
 * @param minTraffic the minimum duration of the traffic; it lasts at least until the last fault is
 *     healed
 */
public record Schedule(
    long seed,
    int brokers,
    List<ScheduleStep> steps,
    Duration minTraffic,
    int deliveriesPerSecond) {

  private static final int DELIVERIES_PER_SECOND = 20;

  /**
   * If the run includes the kill-leader fault, the last two of every {@code CYCLE} schedules use
   * three Kafka brokers, which that fault needs.
   */
  private static final int CYCLE = 25;

  private static final long SHUFFLE_SEED = 7;
  private static final Duration MIN_TRAFFIC = Duration.ofSeconds(30);

  // Cumulative probabilities for the number of faults.
  private static final double P_ONE_FAULT = 0.3;
  private static final double P_UP_TO_TWO_FAULTS = 0.8;

  private static final double P_CONCURRENT = 0.4;
  private static final double P_AWAIT_RECOVERY = 0.6;
  private static final int FIRST_MILLIS = 4_000;
  private static final int GAP_MILLIS = 8_000;
  private static final int[] DEFAULT_BOUNDS = {1, 9};

  /** Creates a schedule with the default number of deliveries per second. */
  public Schedule(long seed, int brokers, List<ScheduleStep> steps, Duration minTraffic) {
    this(seed, brokers, steps, minTraffic, DELIVERIES_PER_SECOND);
  }

  /**
   * Generates a schedule with one to three faults of the given kinds. Two consecutive faults may
   * start together.
   */
  public static Schedule of(long seed, List<FaultKind> kinds) {
    boolean threeBrokers =
        kinds.contains(PipelineFault.KILL_LEADER)
            && (kinds.size() == 1 || Math.floorMod(seed, CYCLE) >= CYCLE - 2);
    List<FaultKind> order = new ArrayList<>(kinds);
    order.removeIf(
        kind ->
            threeBrokers
                ? kind.requirement() == Requirement.ONE_BROKER
                    || kind.requirement() == Requirement.SMALL_DISK
                : kind.requirement() == Requirement.THREE_BROKERS);
    Collections.shuffle(order, new Random(SHUFFLE_SEED));
    FaultKind first =
        threeBrokers ? PipelineFault.KILL_LEADER : order.get(Math.floorMod(seed, order.size()));
    return new Schedule(seed, threeBrokers ? 3 : 1, steps(seed, first, order), MIN_TRAFFIC);
  }

  /**
   * Like {@link #of}, but for a stack on simulated hosts. If some of the given kinds only work on
   * simulated hosts, the schedule begins with one of those.
   */
  public static Schedule onHosts(long seed, List<FaultKind> kinds) {
    List<FaultKind> order = new ArrayList<>(kinds);
    Collections.shuffle(order, new Random(SHUFFLE_SEED));
    List<FaultKind> needHosts =
        order.stream().filter(kind -> kind.requirement() == Requirement.HOSTS).toList();
    List<FaultKind> firsts = needHosts.isEmpty() ? order : needHosts;
    FaultKind first = firsts.get(Math.floorMod(seed, firsts.size()));
    return new Schedule(seed, 3, steps(seed, first, order), MIN_TRAFFIC);
  }

  private static List<ScheduleStep> steps(long seed, FaultKind first, List<FaultKind> order) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    int faults = faultCount(random.nextDouble());
    int startMillis = FIRST_MILLIS + random.nextInt(GAP_MILLIS);
    List<ScheduleStep> steps = new ArrayList<>();
    List<Fault> concurrent = new ArrayList<>(List.of(fault(first, startMillis, random)));
    for (int i = 1; i < faults; i++) {
      FaultKind next = order.get(random.nextInt(order.size()));
      if (concurrent.size() == 1
          && random.nextDouble() < P_CONCURRENT
          && next.canRunWith(concurrent.get(0).kind())) {
        concurrent.add(fault(next, startMillis, random));
      } else {
        steps.add(new ScheduleStep(concurrent, random.nextDouble() < P_AWAIT_RECOVERY));
        startMillis += GAP_MILLIS + random.nextInt(GAP_MILLIS);
        concurrent = new ArrayList<>(List.of(fault(next, startMillis, random)));
      }
    }
    steps.add(new ScheduleStep(concurrent, true));
    return steps;
  }

  public List<Fault> faults() {
    return steps.stream().flatMap(step -> step.faults().stream()).toList();
  }

  public Schedule without(Set<FaultKind> kinds) {
    List<ScheduleStep> remaining = new ArrayList<>();
    for (ScheduleStep step : steps) {
      List<Fault> faults =
          step.faults().stream().filter(fault -> !kinds.contains(fault.kind())).toList();
      if (!faults.isEmpty()) {
        remaining.add(new ScheduleStep(faults, step.awaitRecovery()));
      }
    }
    return new Schedule(seed, brokers, remaining, minTraffic, deliveriesPerSecond);
  }

  private static int faultCount(double draw) {
    if (draw < P_ONE_FAULT) {
      return 1;
    }
    return draw < P_UP_TO_TWO_FAULTS ? 2 : 3;
  }

  private static Fault fault(FaultKind kind, int atMillis, Random random) {
    int choice = random.nextInt(Integer.MAX_VALUE);
    return new Fault(
        kind, choice, Duration.ofMillis(atMillis), duration(kind, random.nextDouble()));
  }

  /**
   * Returns a fault's duration, from the minimum for its kind at fraction 0 to the maximum at
   * fraction 1. A {@linkplain FaultKind#isLong long} fault has a fixed duration instead.
   */
  static Duration duration(FaultKind kind, double fraction) {
    if (kind.isLong()) {
      return HostFault.LONG_DURATION;
    }
    int[] bounds = kind instanceof PipelineFault known ? bounds(known) : DEFAULT_BOUNDS;
    return Duration.ofMillis((long) (1000 * (bounds[0] + fraction * (bounds[1] - bounds[0]))));
  }

  private static int[] bounds(PipelineFault kind) {
    return switch (kind) {
      case KILL_TASKMANAGER, KILL_JOBMANAGER -> new int[] {0, 3};
      case PAUSE_TASKMANAGER -> new int[] {2, 12};
      case PAUSE_JOBMANAGER -> new int[] {4, 14}; // longer than the JobManager's session of 3 s
      case KILL_KAFKA, PAUSE_KAFKA, CUT_KAFKA -> new int[] {1, 7};
      case DELAY_KAFKA, DELAY_REDIS, DELAY_CLICKHOUSE -> new int[] {4, 10};
      case JOB_DOWN, SAVEPOINT, RESCALE -> new int[] {1, 5};
      default -> DEFAULT_BOUNDS;
    };
  }
}
