package dev.hookline.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.Measurements;
import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.checker.StateBounded;
import dev.hookline.chaos.checker.Tables;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.simulator.traffic.SenderHistory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limit for checkpoints allows the measured sizes, and catches a state that keeps bodies. */
class ResourceUsageTest {

  /** The workload's bodies are 1.2 kB on average. */
  private static final long BODY = 1_200;

  private static List<Violation> violations(long specs, long checkpointBytes) {
    Measurements measurements =
        new Measurements(
            0,
            1,
            Map.of("checkpoint_bytes", checkpointBytes),
            Map.of("checkpoint_bytes", ResourceUsage.maxCheckpointBytes(specs)));
    Tables nothing =
        new Tables(
            List.of(), List.of(), List.of(), Map.of(), Map.of(), Map.of(), Map.of(), List.of());
    return new StateBounded()
        .check(new Observations(SenderHistory.of(List.of(), List.of()), nothing, measurements));
  }

  /**
   * Measured sizes: the first checkpoints, and the largest for their event count among 258
   * checkpoints of 20 schedules.
   */
  @ParameterizedTest
  @CsvSource({
    "0, 119201",
    "499, 264195",
    "1434, 570567",
    "13386, 2971924",
    "16927, 3004589",
    "17884, 2566125"
  })
  void aCheckpointMayBeThreeTimesWhatWasMeasured(long specs, long bytes) {
    assertThat(violations(specs, 3 * bytes)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"10000", "20000"})
  void aStateThatKeepsBodiesExceedsTheLimit(long specs) {
    assertThat(violations(specs, specs * BODY)).hasSize(1);
  }

  @Test
  void theLimitGrowsWithTheEvents() {
    long bytes = ResourceUsage.maxCheckpointBytes(20_000);
    assertThat(violations(20_000, bytes)).isEmpty();
    assertThat(violations(1_000, bytes)).hasSize(1);
  }
}
