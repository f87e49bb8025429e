package dev.hookline.reports.trace;

import static java.util.stream.Collectors.toMap;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.ResultRow;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reads one organisation's facts for the pages of changes, issues, deployments and incidents. Every
 * query has a row limit.
 *
 * <p>The queries read the fact tables directly, because a view would merge all rows of the
 * organisation before filtering them. To keep FINAL cheap, {@link #select} applies its condition
 * twice. A subquery without FINAL finds the primary keys of the candidate rows, so that only their
 * granules are merged. The outer condition then drops the rows whose newest version no longer
 * matches. PREWHERE runs before FINAL, so it may name only columns of the sorting key.
 */
record FactQueries(ClickHouseClient clickhouse, String org) {
  static final int MAX_LISTED = 100;
  private static final int MAX_DRAWN = 300;
  private static final int MAX_TICKETS = 3;

  private static final String TOTAL = ", count() OVER () AS total";
  private static final String CHANGE_COLUMNS =
      """
      scope, change_key, source, repo_id, repo_name, number, id, leftUTF8(title, 400) AS title, url,
      author_login, author_kind, teams, services, issue_keys, assistant, counted, why_not,
      first_commit_at, merged_at, coding_seconds, pickup_seconds, review_seconds, lead_seconds""";
  private static final String PULL_REQUEST_COLUMNS =
      """
      state, draft, base_ref, head_ref, head_sha, commit_shas, created_at, ready_at,
      first_review_at, approved_at, closed_at, is_merge_guessed, additions, deletions, changed_files,
      pickup_working_seconds, review_working_seconds, work_timezone, work_days, work_start_seconds, work_day_seconds""";
  private static final String DEPLOYMENT_COLUMNS =
      """
      scope, deployment_key, source, repo_name, deployment_id, service, environment, state, method,
      created_at, succeeded_at, ifNull(succeeded_at, created_at) AS live_at, is_production, sha,
      failed, failure, last_failed_at, recovered_at, incidents, is_rollback, is_rework, counted,
      rolled_back_at, why_not, url, entity_id, rollout_id, correction, is_sha_guessed, is_change_guessed""";
  private static final String INCIDENT_COLUMNS =
      """
      incident_key, source, incident_id, issue_key, leftUTF8(title, 400) AS title, services, service,
      opened_at, resolved_at, deployment_key, link_method, counted, why_not, url, entity_id, correction""";
  private static final String ISSUE_COLUMNS =
      """
      scope, id, issue_key, leftUTF8(title, 400) AS title, type, priority, status, category, created_at,
      resolved_at, lead_seconds, parent_key, leftUTF8(parent_title, 400) AS parent_title, url""";

  ResultRow change(String key) {
    String isGuess = "change_key = {key:String} AND link_method = 'time'";
    String columns =
        """
        sha, deployment_keys, pending_services, live_services, is_certainly_live, reverted_at, reverted_by,
        ifNull(link_method, '') = 'time' OR change_key IN (%s) AS is_guess"""
            .formatted(select("fact_shared_changes", "change_key", isGuess, "change_key", 1));
    return byKey("fact_changes", "change_key", key, CHANGE_COLUMNS, columns);
  }

  ResultRow pullRequest(String key) {
    return byKey("fact_pull_requests", "change_key", key, CHANGE_COLUMNS, PULL_REQUEST_COLUMNS);
  }

  ResultRow deployment(String key) {
    return byKey("fact_deployments", "deployment_key", key, DEPLOYMENT_COLUMNS);
  }

  ResultRow incident(String key) {
    return byKey("fact_incidents", "incident_key", key, INCIDENT_COLUMNS);
  }

  ResultRow issue(String key) {
    return byKey("fact_issues", "issue_key", key, ISSUE_COLUMNS);
  }

  /** Returns the name and the link of each object that an event is about. */
  List<ResultRow> objectsOf(ResultRow event) {
    String query =
        """
        SELECT * FROM (SELECT concat(repo_name, '#', toString(number)) AS name, concat('change:', change_key) AS link
        FROM fact_pull_requests FINAL
        PREWHERE (org, scope, row_id) IN (SELECT org, scope, row_id FROM fact_pull_requests
            WHERE org = {org:String} AND source = {source:String} AND id = toUInt64OrNull(replaceOne({entity_id:String}, 'pull_request:', '')))
        UNION ALL SELECT issue_key, concat('issue:', issue_key) FROM fact_issues FINAL
        PREWHERE (org, scope, row_id) IN (SELECT org, scope, row_id FROM fact_issues
            WHERE org = {org:String} AND source = {source:String} AND id = toUInt64OrNull(replaceOne({entity_id:String}, 'issue:', '')))
        UNION ALL SELECT concat('Deployment of ', service), concat('deployment:', deployment_key)
        FROM fact_deployments FINAL
        PREWHERE (org, scope, row_id) IN (SELECT org, scope, row_id FROM fact_deployments
            WHERE org = {org:String} AND source = {source:String} AND entity_id = {entity_id:String})
        UNION ALL SELECT 'Incident', concat('incident:', incident_key) FROM fact_incidents FINAL
        PREWHERE (org, scope, row_id) IN (SELECT org, scope, row_id FROM fact_incidents
            WHERE org = {org:String} AND source = {source:String} AND entity_id = {entity_id:String}))
        ORDER BY ALL LIMIT {max_listed:UInt32}""";
    Sql select = bindColumns(query, event, "source", "entity_id");
    return event.text("entity_id").isEmpty() ? List.of() : rows(select);
  }

  /** Returns the newest issues whose parent has one of the keys. */
  List<ResultRow> childrenOf(List<String> keys) {
    return newest("fact_issues", ISSUE_COLUMNS, "parent_key IN {keys:Array(String)}", keys);
  }

  /**
   * Returns two lists of the newest changes that refer to one of the issues: the pull requests, and
   * the direct commits.
   */
  List<List<ResultRow>> changesNaming(List<String> keys) {
    String condition = "hasAny(issue_keys, {keys:Array(String)})";
    return List.of(
        newest("fact_pull_requests", CHANGE_COLUMNS + ", " + PULL_REQUEST_COLUMNS, condition, keys),
        newest(
            "fact_changes",
            CHANGE_COLUMNS + ", merged_at AS created_at",
            "kind = 'commit' AND " + condition,
            keys));
  }

  private List<ResultRow> newest(
      String table, String columns, String condition, List<String> keys) {
    String query = select(table, columns + TOTAL, condition, "created_at DESC, row_id", MAX_LISTED);
    return rowsForKeys(Sql.of(query), keys);
  }

  List<ResultRow> statusChangesOf(ResultRow issue) {
    String query =
        """
        SELECT at, from_name, to_name, to_category, stay_seconds FROM fact_issue_transitions FINAL
        WHERE org = {org:String} AND scope = {scope:String} AND id = {id:UInt64} AND field = 'status'
        ORDER BY at LIMIT {max_drawn:UInt32}
        """;
    return rows(bindColumns(query, issue, "scope", "id"));
  }

  private ResultRow byKey(String table, String keyColumn, String key, String... columns) {
    String condition = keyColumn + " = {key:String}";
    String query = select(table, String.join(", ", columns), condition, "version DESC", 1);
    return key.isEmpty() ? ResultRow.MISSING : firstRow(Sql.of(query).bind("key", key));
  }

  List<ResultRow> deploymentsOf(ResultRow change) {
    String condition = "scope = {scope:String} AND deployment_key IN {keys:Array(String)}";
    String query = oldestDeployments(condition, MAX_LISTED);
    return rowsForKeys(bindColumns(query, change, "scope"), change.texts("deployment_keys"));
  }

  /**
   * Returns the changes that a deployment delivered, newest first. The {@code is_guess} column says
   * whether the link is a guess for this deployment's service.
   */
  List<ResultRow> changesOf(ResultRow deployment) {
    String columns =
        """
        change_key, repo_name, number, id, leftUTF8(title, 400) AS title, merged_at, reverted_at,
            if(service = {service:String}, ifNull(link_method, '') = 'time', change_key IN (
                SELECT change_key FROM fact_shared_changes FINAL
                WHERE org = {org:String} AND scope = {scope:String}
                    AND service = {service:String} AND link_method = 'time')) AS is_guess,
            countIf(is_guess) OVER () AS guesses, count() OVER () AS total""";
    String condition = "scope = {scope:String} AND has(deployment_keys, {deployment_key:String})";
    String query =
        select("fact_changes", columns, condition, "merged_at DESC, change_key", MAX_LISTED);
    return rows(bindColumns(query, deployment, "scope", "service", "deployment_key"));
  }

  List<ResultRow> incidentsOf(List<ResultRow> deployments) {
    String condition = "counted AND deployment_key IN {keys:Array(String)}";
    String order = "opened_at, incident_key";
    String query = select("fact_incidents", INCIDENT_COLUMNS + TOTAL, condition, order, MAX_LISTED);
    List<ResultRow> withIncidents =
        deployments.stream().filter(deployment -> deployment.number("incidents") > 0).toList();
    return rowsForKeys(Sql.of(query), distinctValues(withIncidents, "deployment_key"));
  }

  /**
   * Returns the previous or next deployment of the same service. For a production deployment, all
   * production environments are searched; for any other, only its own environment.
   */
  ResultRow neighbour(ResultRow deployment, boolean isNext) {
    String condition =
        """
        service = {service:String} AND if({is_production:Bool}, is_production, environment = {environment:String})
        AND (ifNull(succeeded_at, created_at), deployment_key) ${beyond} ({at:DateTime64(3, 'UTC')}, {deployment_key:String})""";
    String order = "(live_at, deployment_key) " + (isNext ? "ASC" : "DESC");
    String query = select("fact_deployments", DEPLOYMENT_COLUMNS, condition, order, 1);
    return firstRow(
        bindColumns(query, deployment, "service", "is_production", "environment", "deployment_key")
            .with("beyond", isNext ? ">" : "<")
            .bind("at", deployment.time("live_at")));
  }

  /**
   * Returns the first successful deployment of the same rollout, to which the rollout's changes and
   * incidents are linked.
   */
  ResultRow firstOfRollout(ResultRow deployment) {
    String query =
        oldestDeployments(
            "scope = {scope:String} AND service = {service:String} AND deployment_id = {rollout_id:String}",
            1);
    return firstRow(bindColumns(query, deployment, "scope", "service", "rollout_id"));
  }

  private static String oldestDeployments(String condition, int limit) {
    return select(
        "fact_deployments", DEPLOYMENT_COLUMNS, condition, "live_at, deployment_key", limit);
  }

  List<ResultRow> reviewsOf(ResultRow pullRequest) {
    String query =
        """
        SELECT submitted_at, state, person, count() OVER () AS total FROM fact_reviews FINAL
        WHERE org = {org:String} AND scope = {scope:String}
            AND repo_id = {repo_id:UInt64} AND number = {number:UInt64}
        ORDER BY submitted_at, id LIMIT {max_drawn:UInt32}
        """;
    return pullRequest.exists()
        ? rows(bindColumns(query, pullRequest, "scope", "repo_id", "number"))
        : List.of();
  }

  /**
   * Returns the CI runs for a change's commits, and the runs on its branch from the start of its
   * lead time until it was closed (a branch name can be reused later). Scheduled runs are left out.
   * The branch is ignored if it has the same name as the base branch, as can happen in a fork.
   */
  List<ResultRow> runsOf(ChangeStatus status, Instant now) {
    String query =
        """
        SELECT workflow, attempt, conclusion, started_at, finished_at, url, count() OVER () AS total
        FROM fact_workflow_runs FINAL
        WHERE org = {org:String} AND scope = concat('ci/', {source:String}, '/', {repo_id:String})
            AND event <> 'schedule'
            AND (head_sha <> '' AND head_sha IN {shas:Array(String)}
                OR branch <> '' AND branch = {branch:String}
                    AND started_at BETWEEN {from:DateTime64(3, 'UTC')} AND {to:DateTime64(3, 'UTC')})
        ORDER BY started_at, run_id, attempt LIMIT {max_drawn:UInt32}
        """;
    ResultRow pullRequest = status.pullRequest();
    String branch = pullRequest.text("head_ref");
    Set<String> shas = new TreeSet<>(pullRequest.texts("commit_shas"));
    shas.addAll(List.of(pullRequest.text("head_sha"), status.change().text("sha")));
    return rows(
        bindColumns(query, status.row(), "source", "repo_id")
            .bind("shas", shas)
            .bind("branch", branch.equals(pullRequest.text("base_ref")) ? "" : branch)
            .bind("from", status.startedAt())
            .bind("to", pullRequest.has("closed_at") ? pullRequest.time("closed_at") : now));
  }

  List<ResultRow> tickets(List<String> keys) {
    String condition = "issue_key IN {keys:Array(String)}";
    String query =
        select(
            "fact_issues", ISSUE_COLUMNS + TOTAL, condition, "created_at, issue_key", MAX_TICKETS);
    return rowsForKeys(Sql.of(query), keys);
  }

  /** Returns the transitions of issues into a status that means "in progress", oldest first. */
  List<ResultRow> startsOf(List<ResultRow> tickets) {
    String query =
        """
        SELECT issue_key, at FROM fact_issue_transitions FINAL
        WHERE org = {org:String} AND scope IN {scopes:Array(String)}
            AND issue_key IN {keys:Array(String)} AND to_category = 'indeterminate'
        ORDER BY at LIMIT {max_drawn:UInt32}
        """;
    return rowsForKeys(
        Sql.of(query).bind("scopes", distinctValues(tickets, "scope")),
        distinctValues(tickets, "issue_key"));
  }

  /** Returns the login of each reviewer, keyed by the {@code person} column. */
  Map<String, String> loginsOf(List<ResultRow> reviews, String source) {
    String query =
        """
        SELECT person, minIf(login, login <> '') AS first_login FROM v_accounts
        WHERE org = {org:String} AND source = {source:String} AND person IN {keys:Array(String)}
        GROUP BY person
        """;
    return rowsForKeys(Sql.of(query).bind("source", source), distinctValues(reviews, "person"))
        .stream()
        .collect(toMap(row -> row.text("person"), row -> row.text("first_login")));
  }

  /**
   * Builds a query for the first rows of a fact table that meet a condition, in the given order.
   */
  private static String select(
      String table, String columns, String condition, String order, int limit) {
    return """
        SELECT %2$s FROM %1$s FINAL
        PREWHERE org = {org:String} AND (scope, row_id) IN (
            SELECT scope, row_id FROM %1$s WHERE org = {org:String} AND %3$s)
        WHERE %3$s ORDER BY %4$s LIMIT %5$s"""
        .formatted(table, columns, condition, order, limit);
  }

  /** Binds each named column of a row to the parameter of the same name. */
  private static Sql bindColumns(String query, ResultRow row, String... columns) {
    return Sql.of(query).bindAll(Stream.of(columns).collect(toMap(column -> column, row::text)));
  }

  private static List<String> distinctValues(List<ResultRow> rows, String column) {
    return rows.stream().map(row -> row.text(column)).distinct().toList();
  }

  /** Runs a query with the {@code keys} parameter bound. Skips the query if there are no keys. */
  private List<ResultRow> rowsForKeys(Sql query, List<String> keys) {
    return keys.isEmpty() ? List.of() : rows(query.bind("keys", keys));
  }

  private ResultRow firstRow(Sql query) {
    return rows(query).stream().findFirst().orElse(ResultRow.MISSING);
  }

  private List<ResultRow> rows(Sql query) {
    return ResultRow.query(
        clickhouse,
        query.bind("org", org).bind("max_listed", MAX_LISTED).bind("max_drawn", MAX_DRAWN));
  }
}
