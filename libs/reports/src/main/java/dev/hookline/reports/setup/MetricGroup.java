package dev.hookline.reports.setup;

/** A group of numbers that need the same events. */
enum MetricGroup {
  FREQUENCY(
      "Deployment frequency",
      "v_deployments",
      "counted",
      "Nothing counts as a production deployment. Apply a suggestion, or report to the API."),
  LEAD_TIME(
      "Lead time",
      "v_changes",
      "counted",
      "It needs commits or pull requests, and a deployment that contains them."),
  FAILURES(
      "Failures and recovery",
      "internal_failure_signs",
      "true",
      "No incident, rollback or revert is known. Name your incidents in the catalog, connect"
          + " PagerDuty, or report to the API."),
  REVIEWS("Review times", "v_reviews", "true", "It needs reviews from GitHub or GitLab."),
  CI("CI", "v_workflow_runs", "true", "It needs runs from GitHub or GitLab."),
  ISSUES("Issues", "v_issues", "true", "It needs issues from GitHub, GitLab or Jira."),
  TEAMS(
      "Teams",
      "v_team_memberships",
      "true",
      "It needs GitHub's memberships, or teams in the catalog.");

  final String title;
  final String advice;
  private final String view;
  private final String condition;

  MetricGroup(String title, String view, String condition, String advice) {
    this.title = title;
    this.view = view;
    this.condition = condition;
    this.advice = advice;
  }

  /** Returns a column of a SELECT that is 1 if the organisation has data for it, or else 0. */
  String column() {
    return "(SELECT count() FROM (SELECT 1 FROM %s WHERE org = {org:String} AND %s LIMIT 1)) AS %s"
        .formatted(view, condition, name());
  }
}
