package dev.hookline.reports.setup;

/**
 * A group of delivery metrics that are computed from the same kinds of events, such as deployments.
 */
enum MetricGroup {
  FREQUENCY(
      "Deployment frequency",
      "Nothing counts as a production deployment. Count an environment, a workflow or tags in the catalog,"
          + " or report to the API."),
  LEAD_TIME("Lead time", "It needs commits or pull requests, and a deployment that contains them."),

  FAILURES(
      "Failures and recovery",
      "No incident, rollback or revert is known. Name your incidents in the catalog, connect"
          + " PagerDuty or Alertmanager, or report to the API."),
  REVIEWS("Review times", "It needs reviews from GitHub, GitLab or Gitea."),
  CI("CI", "It needs runs from GitHub, GitLab or Gitea."),
  ISSUES("Issues", "It needs issues from GitHub, GitLab, Gitea or Jira."),
  TEAMS("Teams", "It needs GitHub's memberships, or teams in the catalog.");

  final String title;
  final String advice;

  MetricGroup(String title, String advice) {
    this.title = title;
    this.advice = advice;
  }
}
