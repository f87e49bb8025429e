package dev.hookline.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.Violation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the limit for checkpoints allows the measured sizes, but catches a state that keeps
 * whole bodies.
 */
class StateBoundedTest {

  /** A body size in bytes that is below the workload's average. */
  private static final long BODY = 1_200;

  private static List<Violation> violations(long specs, long checkpointBytes) {
    return StateBounded.checkCheckpoint(Optional.of(checkpointBytes), specs).stream().toList();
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
  void detectsAMissingMeasurement() {
    assertThat(StateBounded.checkCheckpoint(Optional.empty(), 1)).isPresent();
  }

  @Test
  void theLimitGrowsWithTheEvents() {
    long bytes = 10_000_000;
    assertThat(violations(20_000, bytes)).isEmpty();
    assertThat(violations(1_000, bytes)).hasSize(1);
  }
}
