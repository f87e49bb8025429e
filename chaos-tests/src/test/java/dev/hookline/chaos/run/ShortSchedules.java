package dev.hookline.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.chaos.hosts.PrivateNetwork;
import dev.hookline.chaos.nemesis.Fault;
import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.clients.ExitCode;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds and runs the schedules of the tests. Each has one short fault of each given kind. */
public final class ShortSchedules {

  private static final Path ROOT = Checkout.root();
  private static final Duration FIRST_FAULT_DELAY = Duration.ofSeconds(4);
  private static final double DURATION_FRACTION = 0.2;
  private static final int MAX_CONCURRENT = 3;

  /** The minimum duration of the traffic, which is long enough to fill every object table. */
  private static final Duration MIN_TRAFFIC = Duration.ofSeconds(15);

  /**
   * The maximum number of runs of a schedule. Only an inconclusive run is repeated, never one with
   * a violation.
   */
  private static final int MAX_RUNS = 3;

  private ShortSchedules() {}

  /** Returns a schedule in which the job recovers from each fault before the next one starts. */
  static Schedule inSequence(long seed, FaultKind... kinds) {
    List<ScheduleStep> steps =
        Stream.of(kinds).map(kind -> new ScheduleStep(List.of(fault(kind)), true)).toList();
    return new Schedule(
        seed, List.of(kinds).contains(PipelineFault.KILL_LEADER) ? 3 : 1, steps, MIN_TRAFFIC);
  }

  /** Adds a step to a schedule, in which all the given faults start at once. */
  static Schedule followedBy(Schedule schedule, FaultKind... kinds) {
    List<ScheduleStep> steps = new ArrayList<>(schedule.steps());
    steps.add(new ScheduleStep(Stream.of(kinds).map(ShortSchedules::fault).toList(), true));
    return new Schedule(schedule.seed(), schedule.brokers(), steps, schedule.minTraffic());
  }

  /** Returns a schedule with up to three faults at a time, and no wait for the job's recovery. */
  public static Schedule overlapping(long seed, List<FaultKind> kinds) {
    List<FaultKind> remaining = new ArrayList<>(kinds);
    List<ScheduleStep> steps = new ArrayList<>();
    while (!remaining.isEmpty()) {
      List<FaultKind> concurrent = new ArrayList<>();
      for (FaultKind kind : remaining) {
        if (concurrent.size() < MAX_CONCURRENT && concurrent.stream().allMatch(kind::canRunWith)) {
          concurrent.add(kind);
        }
      }
      remaining.removeAll(concurrent);
      steps.add(new ScheduleStep(concurrent.stream().map(ShortSchedules::fault).toList(), false));
    }
    return new Schedule(seed, 1, steps, MIN_TRAFFIC);
  }

  private static Fault fault(FaultKind kind) {
    // The sink's own tests already break inserts of events, so these choices select the tables of
    // hourly activity and rejects. A deletion is left to the worker, with its events still stored.
    // For other kinds any number will do, as long as each kind gets a different one.
    int choice =
        Map.<FaultKind, Integer>of(
                PipelineFault.CUT_INSERT,
                2,
                PipelineFault.DROP_RESPONSE,
                3,
                PipelineFault.KILL_IN_DELETION,
                1)
            .getOrDefault(kind, FaultKinds.ALL.indexOf(kind));
    return new Fault(kind, choice, FIRST_FAULT_DELAY, Schedule.duration(kind, DURATION_FRACTION));
  }

  /** Runs a schedule on a new stack. Each fault must take effect, and each checker must pass. */
  public static void assertPasses(Schedule schedule) throws InterruptedException, IOException {
    List<FaultKind> kinds = schedule.faults().stream().map(Fault::kind).toList();
    ChaosReport report = run(schedule, kinds);
    for (int runs = 1; runs < MAX_RUNS && report.exitCode() == ExitCode.ERROR; runs++) {
      print("inconclusive, so it runs again: " + report.text());
      report = run(schedule, kinds);
    }
    print(report.text());

    assertThat(report.exitCode()).as(report.text()).isZero();
    JsonNode json = new ObjectMapper().readTree(report.json());
    List<String> labels = new ArrayList<>(kinds.stream().map(FaultKind::label).toList());
    // A full disk is skipped on a machine without the right to mount.
    json.get("skipped").fieldNames().forEachRemaining(labels::remove);
    assertThat(json.at("/faults/by_kind").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrderElementsOf(labels);
    assertThat(json.at("/deliveries/acknowledged").asInt()).isPositive();
    assertThat(json.path("rows").asInt()).isPositive();
  }

  private static ChaosReport run(Schedule schedule, List<FaultKind> kinds)
      throws InterruptedException {
    ChaosSettings settings =
        new ChaosSettings(
            schedule.seed(),
            /* schedules= */ 1,
            /* maxDuration= */ Optional.empty(),
            kinds,
            /* hosts= */ PrivateNetwork.isEntered(),
            ROOT,
            Checkout.dist(),
            ROOT.resolve("chaos-tests/target/chaos").resolve(kinds.get(0).label()));
    return new ChaosRun(settings, seed -> schedule, ShortSchedules::print).run(report -> {});
  }

  private static void print(String line) {
    System.out.println(LocalTime.now(ZoneId.systemDefault()) + " " + line);
  }
}
