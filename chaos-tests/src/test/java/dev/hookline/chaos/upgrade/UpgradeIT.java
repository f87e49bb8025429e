package dev.hookline.chaos.upgrade;

import dev.hookline.testsupport.docs.Releases;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the upgrade from each release without the delivery metrics, which have the same test for
 * the oldest release.
 */
class UpgradeIT extends UpgradeChecks {
  /**
   * Returns all but the oldest release, newest first, or those of {@code
   * -Dhookline.releases=0.3.0,0.7.0}. Only the first runs without {@code -Dhookline.thorough=true}.
   */
  static List<String> releases() throws IOException {
    String chosen = System.getProperty("hookline.releases", "");
    return chosen.isEmpty()
        ? Releases.ofCheckout().directories().stream()
            .skip(1)
            .map(Path::getFileName)
            .map(Path::toString)
            .toList()
            .reversed()
        : List.of(chosen.split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("releases")
  @Thorough(except = 1)
  void everyEventCountsOnceAfterAnUpgrade(String release) throws Exception {
    upgrade(Releases.ofCheckout().directory(release));
  }
}
