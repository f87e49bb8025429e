package dev.hookline.reports.search;

import dev.hookline.clients.clickhouse.Sql;

/** A kind of object that the search can find, with the table and the columns to read for it. */
enum SearchTarget {
  PULL_REQUESTS(
      "fact_pull_requests",
      "created_at",
      """
      scope, change_key, repo_name, number, title, url, issue_keys, first_commit_at, merged_at,
      coding_seconds, pickup_seconds, review_seconds, state, draft, created_at, ready_at,
      first_review_at, approved_at, closed_at, is_merge_guessed,
      pickup_working_seconds, review_working_seconds, work_timezone, work_days, work_start_seconds, work_day_seconds"""),
  DIRECT_COMMITS(
      "fact_changes",
      "merged_at",
      """
      scope, change_key, repo_name, id, title, url, issue_keys, first_commit_at, merged_at,
      coding_seconds, merged_at AS created_at"""),
  ISSUES("fact_issues", "created_at", "issue_key AS key, title, status, url, created_at"),
  INCIDENTS(
      "fact_incidents",
      "opened_at",
      "incident_key AS key, issue_key AS name, title, service, opened_at, resolved_at, url"),
  DEPLOYMENTS(
      "fact_deployments",
      "created_at",
      """
      deployment_key AS key, service, environment, sha, state, failed, url,
      ifNull(succeeded_at, created_at) AS at""");

  /**
   * Selects the newest matching rows in two steps, to avoid running FINAL over the whole table. The
   * subquery finds candidates without FINAL, reading only the columns of the condition. The outer
   * query reads those few rows with FINAL, and drops the ones whose newest version no longer
   * matches.
   */
  private static final String NEWEST_MATCHES =
      """
      SELECT ${columns} FROM ${table} FINAL
      PREWHERE org = {org:String} AND (scope, row_id) IN (
          SELECT scope, row_id FROM ${table} WHERE org = {org:String} AND (${filter})
          ORDER BY ${time} DESC, row_id LIMIT 500)
      WHERE ${filter}
      ORDER BY ${time} DESC, row_id LIMIT {limit:UInt32}
      """;

  private final String table;
  private final String timeColumn;
  private final String columns;

  SearchTarget(String table, String timeColumn, String columns) {
    this.table = table;
    this.timeColumn = timeColumn;
    this.columns = columns;
  }

  /** Returns the query for the newest rows that meet a condition of {@link SearchQuery}. */
  Sql newestMatches(String condition) {
    String filter =
        this == DIRECT_COMMITS ? "kind = 'commit' AND (%s)".formatted(condition) : condition;
    return Sql.of(NEWEST_MATCHES)
        .with("columns", columns)
        .with("table", table)
        .with("filter", filter)
        .with("time", timeColumn);
  }
}
