package dev.hookline.simulator.organisation;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a pushed branch in a simulated repository. */
final class Branch {

  static final String NO_COMMIT = "0".repeat(40);

  final String name;
  String head = NO_COMMIT;

  /** The commits that are not merged yet. Always empty on the default branch. */
  List<SimulatedCommit> commits = new ArrayList<>();

  /** The last pull request from this branch, or null. */
  @Nullable SimulatedPullRequest pullRequest;

  Branch(String name) {
    this.name = name;
  }
}
