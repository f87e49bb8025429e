package dev.hookline.provider;

/**
 * A value that is counted per person and hour. Each metric is a column of {@code
 * employee_metrics_hourly}, and a key of {@code normalized_events.contributions}.
 * docs/reference/events.md#hourly-activity-per-person defines them.
 */
public enum Metric {
  /** Pull requests opened, credited to the author at {@code created_at}. */
  PR_OPENED("pr_opened"),
  /** Pull requests merged, credited to the author at {@code merged_at}. */
  PR_MERGED("pr_merged"),
  /** Pull requests closed without a merge, credited to the author at {@code closed_at}. */
  PR_CLOSED_UNMERGED("pr_closed_unmerged"),
  /** Reviews submitted, credited to the reviewer at {@code review.submitted_at}. */
  REVIEWS("reviews"),
  /** Review comments made, credited to the commenter at {@code comment.created_at}. */
  REVIEW_COMMENTS("review_comments"),
  /**
   * The time from the creation of a pull request to a review, in milliseconds, summed over the
   * reviews. Reviews by the pull request's author, bots and deleted users are left out.
   */
  REVIEW_LATENCY_MS("review_latency_ms"),
  /** Number of reviews in {@link #REVIEW_LATENCY_MS}. */
  REVIEW_LATENCY_COUNT("review_latency_count"),
  /** Issues created. */
  ISSUES_CREATED("issues_created"),
  /** Issues resolved (Jira) or closed (GitHub). */
  ISSUES_RESOLVED("issues_resolved");

  private final String column;

  Metric(String column) {
    this.column = column;
  }

  /** Returns the name of this metric's column in {@code employee_metrics_hourly}. */
  public String column() {
    return column;
  }
}
