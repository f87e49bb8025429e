package dev.hookline.schema.internal;

import dev.hookline.schema.Migration;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The SQL files in this module's resources. */
public final class SqlFiles {

  /** A folder inside a jar cannot be listed, so the files are named here. A test compares them. */
  private static final List<String> MIGRATIONS =
      List.of(
          "V001__schema_migrations.sql",
          "V002__users.sql",
          "V003__normalized_events.sql",
          "V004__rejected_events.sql",
          "V005__employee_metrics_hourly.sql",
          "V006__events_by_hour.sql",
          "V008__completeness.sql",
          "V009__audits.sql",
          "V010__accounts.sql",
          "V011__repositories.sql",
          "V012__team_changes.sql",
          "V013__pull_requests.sql",
          "V014__pull_request_changes.sql",
          "V015__reviews.sql",
          "V016__commits.sql",
          "V017__deployment_statuses.sql",
          "V018__releases.sql",
          "V019__workflow_runs.sql",
          "V020__issues.sql",
          "V021__issue_transitions.sql",
          "V022__catalog.sql",
          "V023__teams.sql",
          "V024__deployments.sql",
          "V025__v_issues.sql",
          "V026__v_incidents.sql",
          "V027__v_deployments.sql",
          "V028__v_pull_requests.sql",
          "V029__v_workflow_runs.sql",
          "V030__v_dora.sql",
          "V031__v_periods.sql",
          "V032__v_event_counts.sql",
          "V033__v_reviews.sql",
          "V040__gitlab.sql",
          "V041__pagerduty.sql");

  /** Panels, page by page in the order in which they are shown. */
  public static final List<String> PANELS =
      List.of(
          "delivery/dora.sql",
          "delivery/lead-time.sql",
          "delivery/lead-time-parts.sql",
          "delivery/deployments.sql",
          "delivery/slow-changes.sql",
          "delivery/failed-deployments.sql",
          "delivery/dora-over-time.sql",
          "pull-requests/pull-requests.sql",
          "pull-requests/time-to-first-review.sql",
          "pull-requests/time-to-merge.sql",
          "pull-requests/slow-reviews.sql",
          "pull-requests/waiting-for-review.sql",
          "pull-requests/merged-without-review.sql",
          "pull-requests/size.sql",
          "people-and-agents/authors.sql",
          "people-and-agents/humans-and-agents.sql",
          "people-and-agents/review-load.sql",
          "ci/runs.sql",
          "ci/run-time.sql",
          "ci/queue-time.sql",
          "ci/workflows.sql",
          "issues/issues.sql",
          "issues/issue-lead-time.sql",
          "issues/time-in-status.sql",
          "issues/issue-types.sql",
          "issues/open-bugs.sql",
          "data/events.sql",
          "data/event-types.sql",
          "data/rejected-events.sql",
          "data/completeness.sql",
          "data/audits.sql");

  /** Explanations of metrics. */
  public static final List<String> EXPLANATIONS =
      List.of(
          "deployment-frequency.sql",
          "lead-time.sql",
          "lead-time-parts.sql",
          "change-failure-rate.sql",
          "recovery-time.sql",
          "rework-rate.sql",
          "incidents.sql",
          "pull-requests.sql",
          "authors.sql",
          "time-to-first-review.sql",
          "time-to-merge.sql",
          "merged-without-review.sql",
          "runs.sql",
          "success-rate.sql",
          "run-time.sql",
          "queue-time.sql",
          "issues.sql",
          "issue-lead-time.sql",
          "time-in-status.sql",
          "events.sql");

  private SqlFiles() {}

  /** All migrations of this release, by ascending version. */
  public static List<Migration> migrations() {
    return MIGRATIONS.stream().map(name -> Migration.of(name, read("migrations/" + name))).toList();
  }

  /**
   * The text of a file.
   *
   * @param path below the root of the resources, such as {@code audit/recount.sql}
   * @throws IllegalStateException if there is no such file
   */
  public static String read(String path) {
    try (InputStream in = SqlFiles.class.getResourceAsStream("/" + path)) {
      if (in == null) {
        throw new IllegalStateException("the resource " + path + " is missing in this build");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
