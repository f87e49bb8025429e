package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.testsupport.junit.Thorough;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Runs {@code recover} with a real job after the loss of each component's data. */
class RecoveryIT {

  /**
   * The schedule. Kafka's data is lost last, because the checkers tolerate missing events from then
   * on.
   */
  static final Schedule SCHEDULE =
      ShortSchedules.inSequence(2, PipelineFault.RESTORE_CLICKHOUSE, PipelineFault.LOSE_KAFKA);

  /** The recoveries of the other schedule also discard the job's state. */
  static final Schedule LOST_STATE = ShortSchedules.inSequence(2, PipelineFault.LOSE_FLINK_STATE);

  /**
   * A low rate, because the default rate would leave a slow machine little CPU for the recoveries.
   */
  private static final int DELIVERIES_PER_SECOND = 3;

  /**
   * The minimum duration of the traffic, which is long enough for the 300 deliveries that fill
   * every object table.
   */
  private static final Duration MIN_TRAFFIC = Duration.ofSeconds(100);

  @Test
  void everyEventThatHasACopyCountsOnceAfterEachRecovery() throws Exception {
    assertPasses(SCHEDULE);
  }

  @Test
  @Thorough
  void everyEventCountsOnceAfterTheLossOfOnlyTheState() throws Exception {
    assertPasses(LOST_STATE);
  }

  private static void assertPasses(Schedule faults) throws Exception {
    ShortSchedules.assertPasses(
        new Schedule(faults.seed(), 1, faults.steps(), MIN_TRAFFIC, DELIVERIES_PER_SECOND));
  }
}
