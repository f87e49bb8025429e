package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.FaultKind;
import org.junit.jupiter.api.Test;

/** The one chaos schedule of the default suite. The long tests inject all other faults. */
class KillInCheckpointIT {

  private static final Schedule SCHEDULE =
      ShortSchedules.inSequence(1, FaultKind.KILL_IN_CHECKPOINT);

  @Test
  void eachDeliveryCountsOnceAfterATaskManagerDiesInACheckpoint() throws Exception {
    ShortSchedules.assertPasses(SCHEDULE);
  }
}
