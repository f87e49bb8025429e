package dev.hookline.facts.history;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Runs {@link GitOracleTest} with more histories, which takes minutes. */
class GitOracleIT {

  @Test
  void noLinkByCommitIsWrongInAThousandHistories() throws IOException {
    new GitOracleTest().compare(1_000);
  }
}
