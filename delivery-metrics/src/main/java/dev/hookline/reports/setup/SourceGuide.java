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
 * The Setup page's guide to one source: how to connect it, and which of its events the metrics
 * need.
 *
 * @param name the value of the {@code source} column
 * @param command the shell command that connects the source; {@code %s} stands for the organisation
 * @param about what the source supplies
 * @param note a limitation of the source; may be empty
 */
record SourceGuide(
    String name, String title, String command, String about, String note, List<Kind> kinds) {

  /**
   * A group of event types that are enabled together at the sender.
   *
   * @param types a regular expression for the {@code event_type} column
   * @param advice what to do if no such event has arrived
   */
  record Kind(String title, String types, String advice, List<MetricGroup> neededFor) {}

  static final List<SourceGuide> ALL =
      List.of(
          new SourceGuide(
              "git",
              "A git clone",
              "hookline import git DIR --org %s",
              "Lead time and deployment frequency from commits and tags. Needs no token.",
              "A clone has only commits and tags: no reviews, CI or incidents. A squash has"
                  + " no lead time. Import again to add what is new.",
              List.of(
                  kind("Batches of commits", "commits", "Run the import.", LEAD_TIME),
                  kind("Batches of tags", "refs", "Run the import to its end.", FREQUENCY))),
          new SourceGuide(
              "github",
              "GitHub",
              "hookline connect github OWNER --org %s",
              "Pull requests, reviews, deployments, CI, issues and teams, with their history.",
              "GitHub does not retry. With the GitHub App, the worker requests missed deliveries"
                  + " again. For a webhook of your own, see docs/connect/gaps.md#missed-deliveries.",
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
          new SourceGuide(
              "gitlab",
              "GitLab",
              "hookline connect gitlab %s",
              "Merge requests, deployments, pipelines and issues, with their history.",
              "GitLab does not retry. With an access token, the worker imports the history and"
                  + " recovers missed deliveries (docs/connect/gitlab.md#retries).",
              List.of(
                  checkbox("Push events", "push", LEAD_TIME),
                  checkbox("Tag push events", "tag_push", FREQUENCY),
                  checkbox("Merge request events", "merge_request", LEAD_TIME, REVIEWS),
                  checkbox("Comments", "note", REVIEWS),
                  checkbox("Deployment events", "deployment", FREQUENCY, LEAD_TIME),
                  checkbox("Releases events", "release", FREQUENCY),
                  checkbox("Pipeline events", "pipeline", CI, FREQUENCY),
                  checkbox("Job events", "build", CI),
                  checkbox("Issues events", "issue|work_item", ISSUES, FAILURES))),
          new SourceGuide(
              "gitea",
              "Gitea or Forgejo",
              "hookline connect gitea %s",
              "Pull requests, reviews, releases, runs and issues, from now on.",
              "Gitea does not retry. It has no deployments, so releases, tags or runs count only if"
                  + " the catalog names them. A push lists 5 commits, and with an access token the"
                  + " worker fetches the others (docs/connect/providers.md#gitea-and-forgejo).",
              List.of(
                  checkbox("Push", "push", LEAD_TIME),
                  checkbox("Pull Request", "pull_request", LEAD_TIME, REVIEWS),
                  checkbox(
                      "Pull Request Reviewed", "pull_request_(approved|rejected|comment)", REVIEWS),
                  checkbox("Release", "release", FREQUENCY),
                  checkbox("Workflow Run", "workflow_run|action_run_.*", CI, FREQUENCY),
                  checkbox("Issues", "issues", ISSUES, FAILURES))),
          new SourceGuide(
              "jira",
              "Jira",
              "hookline connect jira %s",
              "Issues, and incidents by label or type.",
              "",
              List.of(
                  checkbox("Issue created", "jira:issue_created", ISSUES, FAILURES),
                  checkbox("Issue updated", "jira:issue_updated", ISSUES, FAILURES))),
          new SourceGuide(
              "pagerduty",
              "PagerDuty",
              "hookline connect pagerduty %s",
              "Incidents, for the failure rate and the recovery time.",
              "",
              List.of(
                  checkbox("incident.triggered", "incident\\.triggered", FAILURES),
                  checkbox("incident.resolved", "incident\\.resolved", FAILURES))),
          new SourceGuide(
              "alertmanager",
              "Alertmanager and Grafana",
              "hookline connect alertmanager %s",
              "Alerts as incidents, for the failure rate and the recovery time.",
              "No resolved notification is sent for a silenced alert, so its incident has no recovery time.",
              List.of(
                  kind("Firing alerts", "firing", "Route your alerts to the receiver.", FAILURES),
                  kind("Resolved alerts", "resolved", "Set send_resolved: true.", FAILURES))),
          new SourceGuide(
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
                  kind("Incidents", "incident", "POST to /api/ORG/incidents.", FAILURES))),
          new SourceGuide(
              "flux",
              "Flux",
              "hookline connect flux %s",
              "Deployments of Kustomizations and HelmReleases.",
              "",
              List.of(
                  kind(
                      "Successful reconciliations",
                      "(Reconciliation|Install|Upgrade)Succeeded",
                      "List your services in the Alert's eventSources.",
                      FREQUENCY,
                      LEAD_TIME))),
          new SourceGuide(
              "custom",
              "Your own webhooks",
              "hookline connect SENDER %s",
              "Events of any sender, for SQL (docs/quickstart.md)."
                  + " “hookline connect --help” lists the known senders.",
              "",
              List.of()));

  /** Returns the guide for a source that feeds no metric, such as Standard Webhooks. */
  static SourceGuide other(String name) {
    return new SourceGuide(
        name,
        name,
        "hookline send --source " + name + " --org %s --body event.json",
        "Wait for its first webhook, or send a file as the sender would.",
        "",
        List.of());
  }

  private static Kind kind(String title, String types, String advice, MetricGroup... neededFor) {
    return new Kind(title, types, advice, List.of(neededFor));
  }

  /**
   * Describes a kind of GitHub event. Its advice to tick a checkbox is only for a manually created
   * webhook, because the GitHub App already subscribes to every kind.
   */
  private static Kind gitHub(String title, String types, MetricGroup... neededFor) {
    return kind(
        title,
        types,
        "There may have been no such event yet. If you do not use the GitHub App, tick “"
            + title
            + "” in the webhook.",
        neededFor);
  }

  /** Describes events that have a checkbox with this title in the provider's webhook form. */
  private static Kind checkbox(String title, String types, MetricGroup... neededFor) {
    return kind(title, types, "If you use them, tick “" + title + "” in the webhook.", neededFor);
  }
}
