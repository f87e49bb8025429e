package dev.hookline.reports.setup;

import static dev.hookline.reports.setup.MetricGroup.CI;
import static dev.hookline.reports.setup.MetricGroup.FAILURES;
import static dev.hookline.reports.setup.MetricGroup.FREQUENCY;
import static dev.hookline.reports.setup.MetricGroup.ISSUES;
import static dev.hookline.reports.setup.MetricGroup.LEAD_TIME;
import static dev.hookline.reports.setup.MetricGroup.REVIEWS;
import static dev.hookline.reports.setup.MetricGroup.TEAMS;

import java.util.List;

/**
 * A provider: how to connect it, and which of its events the numbers need.
 *
 * @param name as in the column source
 * @param command connects it; {@code %s} stands for the organisation
 * @param about what it brings
 * @param note a limit to know of; may be empty
 */
record Source(
    String name, String title, String command, String about, String note, List<Kind> kinds) {

  /**
   * Events that are switched on together.
   *
   * @param types a regular expression for the column event_type
   * @param advice what to do if none has arrived
   */
  record Kind(String title, String types, String advice, List<MetricGroup> neededFor) {}

  static final List<Source> ALL =
      List.of(
          new Source(
              "git",
              "A git clone",
              "hookline import git DIR --org %s",
              "Lead time and deployment frequency from commits and tags. Needs no token.",
              "A clone has only commits and tags: no reviews, CI or incidents. A squash hides"
                  + " coding and review time. Import again to add what is new.",
              List.of(
                  kind("Batches of commits", "commits", "Run the import.", LEAD_TIME),
                  kind("Batches of tags", "refs", "Run the import to its end.", FREQUENCY))),
          new Source(
              "github",
              "GitHub",
              "hookline connect github OWNER --org %s",
              "Pull requests, reviews, deployments, CI, issues and teams, with their history.",
              "GitHub does not retry. With the GitHub App, the worker requests missed deliveries"
                  + " again. For a webhook of your own, see docs/connect/providers.md#missed-deliveries.",
              List.of(
                  gitHub("Pushes", "push", LEAD_TIME),
                  gitHub("Pull requests", "pull_request", LEAD_TIME, REVIEWS),
                  gitHub("Pull request reviews", "pull_request_review", REVIEWS),
                  gitHub("Pull request review comments", "pull_request_review_comment", REVIEWS),
                  gitHub("Issue comments", "issue_comment", REVIEWS),
                  gitHub("Deployment statuses", "deployment_status", FREQUENCY, LEAD_TIME),
                  gitHub("Releases", "release", FREQUENCY),
                  gitHub("Workflow runs", "workflow_run", CI, FREQUENCY),
                  gitHub("Workflow jobs", "workflow_job", CI),
                  gitHub("Issues", "issues", ISSUES, FAILURES),
                  gitHub("Memberships", "membership", TEAMS))),
          new Source(
              "gitlab",
              "GitLab",
              "hookline connect gitlab %s",
              "Merge requests, deployments, pipelines and issues, from now on. Missed deliveries"
                  + " cannot be recovered.",
              "Missed deliveries of GitLab cannot be recovered: GitLab does not retry, and Hookline"
                  + " cannot request them. 'hookline import git' adds the commits and tags from"
                  + " before the first event.",
              List.of(
                  tick("Push events", "push", LEAD_TIME),
                  tick("Tag push events", "tag_push", FREQUENCY),
                  tick("Merge request events", "merge_request", LEAD_TIME, REVIEWS),
                  tick("Comments", "note", REVIEWS),
                  tick("Deployment events", "deployment", FREQUENCY, LEAD_TIME),
                  tick("Releases events", "release", FREQUENCY),
                  tick("Pipeline events", "pipeline", CI, FREQUENCY),
                  tick("Job events", "build", CI),
                  tick("Issues events", "issue|work_item", ISSUES, FAILURES))),
          new Source(
              "jira",
              "Jira",
              "hookline connect jira %s",
              "Issues, and incidents by label or type.",
              "",
              List.of(
                  tick("Issue created", "jira:issue_created", ISSUES, FAILURES),
                  tick("Issue updated", "jira:issue_updated", ISSUES, FAILURES))),
          new Source(
              "pagerduty",
              "PagerDuty",
              "hookline connect pagerduty %s",
              "Incidents, for the failure rate and the recovery time.",
              "",
              List.of(
                  tick("incident.triggered", "incident\\.triggered", FAILURES),
                  tick("incident.resolved", "incident\\.resolved", FAILURES))),
          new Source(
              "api",
              "The API",
              "hookline connect api %s",
              "Deployments and incidents from Jenkins, Argo CD or any other tool.",
              "",
              List.of(
                  kind(
                      "Deployments",
                      "deployment",
                      "POST to /api/ORG/deployments.",
                      FREQUENCY,
                      LEAD_TIME),
                  kind("Incidents", "incident", "POST to /api/ORG/incidents.", FAILURES))));

  /** Returns a source whose events count for no metric, such as Standard Webhooks. */
  static Source other(String name) {
    return new Source(
        name, name, "", "Its events are stored, and count for no metric.", "", List.of());
  }

  private static Kind kind(String title, String types, String advice, MetricGroup... neededFor) {
    return new Kind(title, types, advice, List.of(neededFor));
  }

  /** The App of {@code hookline connect} has all events already. */
  private static Kind gitHub(String title, String types, MetricGroup... neededFor) {
    return kind(
        title,
        types,
        "You may have none. Without the GitHub App, tick “" + title + "” in the webhook.",
        neededFor);
  }

  /** The title is that of the checkbox at the provider. */
  private static Kind tick(String title, String types, MetricGroup... neededFor) {
    return kind(title, types, "If you use them, tick “" + title + "” in the webhook.", neededFor);
  }
}
