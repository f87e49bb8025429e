package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.PipelineFault;
import org.junit.jupiter.api.Test;

/** Runs the only fault that needs three brokers. */
class KillLeaderIT {

  static final Schedule SCHEDULE = ShortSchedules.inSequence(2, PipelineFault.KILL_LEADER);

  @Test
  void eachDeliveryCountsOnceAfterTheLeadingBrokerDies() throws Exception {
    ShortSchedules.assertPasses(SCHEDULE);
  }
}
