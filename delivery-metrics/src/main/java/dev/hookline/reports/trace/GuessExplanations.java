package dev.hookline.reports.trace;

import dev.hookline.panels.ResultRow;
import java.util.List;

/** Says why a link from a change to a deployment is a guess, and what would make it certain. */
final class GuessExplanations {
  static final String ASSUMED_ROLLBACK =
      "A rollback workflow does not report what it restores, so the commit is a guess. For a certain commit, start the workflow on the tag of the older release.";
  static final String ASSUMED_CHANGE =
      "Flux reports each revision for every Kustomization, so it is a guess that this service changed. To be certain, set its deployed_from in the catalog, and connect that repository.";
  static final String ASSUMED_MERGE =
      "No event reported the merge, so it is guessed from a commit whose subject ends with the number. For a certain merge, redeliver its webhook or run 'hookline import'.";
  private static final String UNKNOWN_COMMIT =
      "The deployed commit is unknown, so Hookline went by the time. For a certain link, the deployment must name its commit.";
  private static final String UNKNOWN_HISTORY =
      "No event says what the deployed commit contains. For a certain link, run 'hookline import git' on a clone, or give the worker a GitHub App or token.";

  private GuessExplanations() {}

  /**
   * Returns one sentence on why the links to these deployments are guesses, and one on what would
   * make them certain.
   */
  static String reasonAndRemedy(List<ResultRow> deployments) {
    if (deployments.stream().anyMatch(deployment -> deployment.isTrue("is_sha_guessed"))) {
      return ASSUMED_ROLLBACK;
    }
    boolean isCommitUnknown =
        deployments.stream().anyMatch(deployment -> deployment.text("sha").isEmpty());
    return isCommitUnknown ? UNKNOWN_COMMIT : UNKNOWN_HISTORY;
  }
}
