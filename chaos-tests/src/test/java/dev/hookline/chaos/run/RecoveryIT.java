package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.PipelineFault;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Runs {@code recover} with a real job after the loss of each component's data, on one stack. */
class RecoveryIT {

  /** Kafka comes last, because after its loss the checkers tolerate missing events. */
  static final Schedule SCHEDULE =
      ShortSchedules.inSequence(
          2,
          PipelineFault.RESTORE_CLICKHOUSE,
          PipelineFault.LOSE_FLINK_STATE,
          PipelineFault.LOSE_KAFKA);

  /** The usual rate would leave a slow machine little CPU for the recoveries. */
  private static final int DELIVERIES_PER_SECOND = 3;

  /** Long enough for the 300 deliveries that fill each object table. */
  private static final Duration MIN_TRAFFIC = Duration.ofSeconds(100);

  @Test
  void everyEventThatHasACopyCountsOnceAfterEachRecovery() throws Exception {
    ShortSchedules.assertPasses(
        new Schedule(SCHEDULE.seed(), 1, SCHEDULE.steps(), MIN_TRAFFIC, DELIVERIES_PER_SECOND));
  }
}
