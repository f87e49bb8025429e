package dev.hookline.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.FaultKind.Requirement;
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
 * Injects nearly every kind of fault once, on one stack. Only {@code ./hookline chaos} covers three
 * brokers, a full disk, rescaling and lost data.
 */
class ChaosSuiteIT {
  /** With this seed the insert faults hit the tables of hourly activity and rejects. */
  static final long SEED = 20_268;

  /** Only an inconclusive run is repeated, never one with a violation. */
  private static final int MAX_RUNS = 3;

  private static final Set<FaultKind> LONG_RUN_ONLY = EnumSet.of(FaultKind.RESCALE);

  /**
   * Faults that would repeat another test. The rolling restart restarts each component.
   * FlinkClusterIT stops all of Flink and continues from a savepoint. DemoIT kills a TaskManager in
   * a checkpoint.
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

  /** Returns the kinds in the order of the schedule. */
  static List<FaultKind> kinds() {
    return Arrays.stream(FaultKind.values())
        .filter(
            kind ->
                kind.requirement() == Requirement.ANY
                    || kind.requirement() == Requirement.ONE_BROKER)
        .filter(kind -> !LONG_RUN_ONLY.contains(kind) && !kind.losesData())
        // The job's faults take longest, so each starts a step that shorter faults join.
        .sorted(Comparator.comparing(kind -> !kind.resources().contains(Resource.JOB)))
        .toList();
  }

  @Test
  void everyFaultTakesEffectWithoutViolations() throws InterruptedException, IOException {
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
    for (int runs = 1; runs < MAX_RUNS && report.exitCode() == ExitCode.ERROR; runs++) {
      print("inconclusive, so it runs again: " + report.text());
      report = run(settings);
    }

    assertThat(report.exitCode()).as(report.text()).isZero();
    JsonNode json = new ObjectMapper().readTree(report.json());
    assertThat(json.at("/faults/by_kind").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrderElementsOf(kinds.stream().map(FaultKind::label).toList());
    assertThat(json.at("/faults/concurrent").asInt()).isPositive();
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
