package dev.hookline.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.FaultKind.Needs;
import dev.hookline.chaos.nemesis.Resource;
import dev.hookline.clients.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Nearly every kind of fault once, on one stack, under deliveries that go on all the time. The long
 * run, by {@code ./hookline chaos}, has what needs a stack of its own or more time as well: three
 * brokers, a disk that is full, another parallelism.
 */
class ChaosSuiteIT {
  /** One with which an insert of hours is cut, and the answer to one of rejects lost. */
  static final long SEED = 20_268;

  /** A fault that a slow machine kept from having an effect proves nothing, so all are repeated. */
  private static final int MOST_RUNS = 3;

  private static final Set<FaultKind> LONG_RUN_ONLY = EnumSet.of(FaultKind.RESCALE);

  /**
   * Faults that would repeat another test. The rolling restart restarts each part. FlinkClusterTest
   * stops all of Flink and continues from a savepoint. DemoIT kills a worker in a checkpoint.
   */
  private static final Set<FaultKind> COVERED =
      EnumSet.of(
          FaultKind.RESTART_GATEWAY,
          FaultKind.RESTART_KAFKA,
          FaultKind.RESTART_REDIS,
          FaultKind.RESTART_TASKMANAGER,
          FaultKind.RESTART_JOBMANAGER,
          FaultKind.RESTART_CLICKHOUSE,
          FaultKind.SAVEPOINT,
          FaultKind.JOB_DOWN,
          FaultKind.KILL_IN_CHECKPOINT);

  private static final Path ROOT = Path.of(System.getProperty("hookline.root"));

  /** What it has, in the order in which the schedule takes them. */
  static List<FaultKind> kinds() {
    return Arrays.stream(FaultKind.values())
        .filter(kind -> kind.needs() == Needs.ANY || kind.needs() == Needs.ONE_BROKER)
        .filter(kind -> !LONG_RUN_ONLY.contains(kind))
        // Those of the job take longest and go with others: each begins a step.
        .sorted(Comparator.comparing(kind -> !kind.touches().contains(Resource.JOB)))
        .toList();
  }

  @Test
  void everyKindOfFaultBitesAndLosesDoublesAndInventsNothing()
      throws InterruptedException, IOException {
    List<FaultKind> kinds = kinds().stream().filter(kind -> !COVERED.contains(kind)).toList();
    ChaosSettings settings =
        new ChaosSettings(
            SEED,
            1,
            Optional.empty(),
            kinds,
            ROOT,
            Path.of(System.getProperty("hookline.dist")),
            ROOT.resolve("chaos-tests/target/chaos"));

    ChaosReport report = run(settings);
    for (int runs = 1; runs < MOST_RUNS && report.exitCode() == ExitCode.ERROR; runs++) {
      print("undecided, so it is run again: " + report.text());
      report = run(settings);
    }

    assertThat(report.exitCode()).as(report.text()).isZero();
    JsonNode json = new ObjectMapper().readTree(report.json());
    assertThat(json.at("/faults/by_kind").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrderElementsOf(kinds.stream().map(FaultKind::label).toList());
    assertThat(json.at("/faults/at_once").asInt()).isPositive();
    assertThat(json.at("/deliveries/acknowledged").asInt()).isPositive();
    assertThat(json.path("rows").asInt()).isPositive();
  }

  private static ChaosReport run(ChaosSettings settings) throws InterruptedException {
    return new ChaosRun(
            settings, seed -> Schedule.ofEach(seed, kinds()).without(COVERED), ChaosSuiteIT::print)
        .run(soFar -> {});
  }

  private static void print(String line) {
    System.out.println(LocalTime.now(ZoneId.systemDefault()) + " " + line);
  }
}
