package dev.hookline.reports.panel;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.panel.WarningReader.Warning;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds warnings about unreliable source data: accounts that behave like bots, reported deployments
 * with a doubtful commit or repository, and push events that do not list all their commits.
 */
final class SourceWarningReader {
  private static final String FILTER =
      """
      org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
      `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}""";

  /** The authors of missing commits are not known, so the team filter does not apply to them. */
  private static final String LONG_PUSHES =
      """
      SELECT source, sum(truncated) AS changes, sum(missing) AS commits
      FROM (
        SELECT source, changes AS truncated, 0 AS missing FROM internal_truncated_changes(%s)
        UNION ALL
        SELECT source, 0, missing_commits FROM v_missing_commits
        WHERE org = {org:String} AND pushed_at >= {from:DateTime64(3, 'UTC')} AND pushed_at < {to:DateTime64(3, 'UTC')}
          AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
          AND ({service:String} = '' OR (source, repo_id) IN (
            SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String})))
      GROUP BY source ORDER BY source""";

  private final ClickHouseClient clickhouse;
  private final PanelFilter filter;

  SourceWarningReader(ClickHouseClient clickhouse, PanelFilter filter) {
    this.clickhouse = clickhouse;
    this.filter = filter;
  }

  List<Warning> ofDelivery() {
    ResultRow candidates = row("SELECT * FROM internal_warning_candidates(%s)");
    List<Warning> warnings = new ArrayList<>();
    if (candidates.isTrue("has_reports")) {
      addReports(warnings, row("SELECT * FROM internal_reported_deployments(%s)"));
    }
    if (candidates.isTrue("has_fast_author")) {
      ResultRow row = row("SELECT sum(selected) AS n FROM internal_robots(role = 'author', %s)");
      String text = "An account that behaves like a robot made %s.";
      warnings.addAll(warning(row.number("n"), "change", "Lead time", text, "robots"));
    }
    if (candidates.isTrue("has_long_push")) {
      for (ResultRow row :
          ResultRow.query(clickhouse, filter.bind(LONG_PUSHES.formatted(FILTER)))) {
        String host = row.text("source").equals("gitlab") ? "GitLab" : "Gitea";
        String text = host + " left out commits of %s, which a token lets Hookline fetch.";
        warnings.addAll(warning(row.number("changes"), "change", "Lead time", text, "pushes"));
        text =
            "The changes lack %s that "
                + host
                + " left out of its webhooks. A token lets Hookline fetch those of the last 7 days.";
        warnings.addAll(warning(row.number("commits"), "direct commit", "Lead time", text, ""));
      }
    }
    return warnings;
  }

  private static void addReports(List<Warning> warnings, ResultRow row) {
    String noun = "deployment";
    String all = "All DORA metrics";
    String text =
        "The commits of %s seem to belong to a repository of manifests, not to that of the code.";
    warnings.addAll(warning(row.number("of_manifests"), noun, all, text, "repositories"));
    text = "The repository of %s is a guess, and may hold only manifests.";
    warnings.addAll(warning(row.number("guessed"), noun, "Lead time", text, "repositories"));
    text =
        "For %s, it is a guess that Flux changed the service. To be certain, set its deployed_from in the catalog, and connect that repository.";
    warnings.addAll(warning(row.number("maybe_unchanged"), noun, all, text, ""));
    text =
        "No commit is known for %s, so rollbacks are missed and each cluster counts as a separate deployment.";
    warnings.addAll(warning(row.number("without_commit"), noun, all, text, ""));
    text =
        "The first event that Flux sends for a service counts as a deployment, so %s may be older than shown.";
    warnings.addAll(warning(row.number("first_events"), noun, "Deployment frequency", text, ""));
  }

  List<Warning> ofReviews() {
    ResultRow row = row("SELECT sum(selected) AS n FROM internal_robots(role = 'reviewer', %s)");
    String text = "An account that behaves like a robot gave %s.";
    return warning(row.number("n"), "first review", "Review times", text, "robots");
  }

  /**
   * Returns a note for the Teams table about deployments that contained changes of several teams;
   * empty if there are none.
   */
  List<String> teamNotes() {
    long count =
        row("SELECT sum(deployments) AS n FROM internal_mixed_deployments(%s)").number("n");
    String text = "%s had changes of several teams, and counted only for the team with the most.";
    return count == 0 ? List.of() : List.of(text.formatted(Cell.count(count, "deployment")));
  }

  /**
   * Returns a list with one warning, or an empty list if the count is 0. The template's {@code %s}
   * is replaced by the count and its noun.
   */
  static List<Warning> warning(
      long count, String noun, String metrics, String template, String setupList) {
    String text = template.formatted(Cell.count(count, noun));
    return count == 0 ? List.of() : List.of(new Warning(metrics, text, setupList));
  }

  private ResultRow row(String query) {
    return ResultRow.query(clickhouse, filter.bind(query.formatted(FILTER))).get(0);
  }
}
