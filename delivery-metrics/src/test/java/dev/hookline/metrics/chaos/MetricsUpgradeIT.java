package dev.hookline.metrics.chaos;

import dev.hookline.chaos.upgrade.UpgradeChecks;
import dev.hookline.testsupport.docs.Releases;
import org.junit.jupiter.api.Test;

/** Upgrades a stack with the application. */
class MetricsUpgradeIT extends UpgradeChecks {
  /** The data of the oldest release passes through every migration. */
  @Test
  void everyEventOfTheOldestReleaseCountsOnceAfterAnUpgrade() throws Exception {
    upgrade(Releases.ofCheckout().directories().get(0));
  }
}
