package dev.hookline.chaos.upgrade;

import dev.hookline.testsupport.docs.Releases;
import dev.hookline.testsupport.junit.Thorough;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests an upgrade of the pipeline without the delivery metrics, which have the same test for the
 * oldest release.
 */
class UpgradeIT extends UpgradeChecks {
  @Test
  @Thorough
  void everyEventOfTheNewestReleaseCountsOnceAfterAnUpgrade() throws Exception {
    List<Path> releases = Releases.ofCheckout().directories();
    upgrade(releases.get(releases.size() - 1));
  }
}
