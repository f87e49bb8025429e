package dev.hookline.facts.history;

import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link GitOracleTest} with more histories, which takes over a minute. Before a release, also
 * set {@code -Dgit.histories=1000}.
 */
@Thorough
class GitOracleIT {

  @Test
  void noLinkByCommitIsWrongInManyHistories() throws IOException {
    new GitOracleTest().compare(Integer.getInteger("git.histories", 200));
  }
}
