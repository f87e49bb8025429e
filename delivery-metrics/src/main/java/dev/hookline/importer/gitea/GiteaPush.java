package dev.hookline.importer.gitea;

import java.time.Instant;

/**
 * A stored push to a branch.
 *
 * @param beforeSha empty for a new branch
 */
record GiteaPush(
    long repoId,
    String eventId,
    String branch,
    boolean onDefaultBranch,
    Instant pushedAt,
    String beforeSha,
    String afterSha,
    long commitCount) {

  /**
   * Returns whether the push may have more commits than {@code commitCount}. For a new branch,
   * Gitea stops counting at 10.
   */
  boolean isCountCapped() {
    return beforeSha.isEmpty() && !onDefaultBranch && commitCount == 10;
  }
}
