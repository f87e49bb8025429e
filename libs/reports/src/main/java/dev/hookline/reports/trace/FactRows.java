package dev.hookline.reports.trace;

import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Looks up the facts of one organisation. Every list has a limit, and a column {@code total}. */
record FactRows(ClickHouseClient clickhouse, String org) {
  static final int MAX_LISTED = 100;
  static final int MAX_MARKS = 300;
  static final int MAX_TICKETS = 3;

  /**
   * A view would merge all rows of the organisation before it filters them. Here the subquery finds
   * the primary keys in a few columns, and FINAL merges only their granules.
   */
  private static final String LOOKUP =
      """
      SELECT %2$s, count() OVER () AS total FROM %1$s FINAL
      PREWHERE org = {org:String}
        AND (scope, row_id) IN (SELECT scope, row_id FROM %1$s WHERE org = {org:String} AND (%3$s))
      WHERE %3$s ORDER BY %4$s LIMIT %5$d
      """;

  /** For a few columns of known scopes, the subquery would cost more than it saves. */
  private static final String SCAN =
      """
      SELECT %2$s, count() OVER () AS total FROM %1$s FINAL
      WHERE org = {org:String} AND (%3$s) ORDER BY %4$s LIMIT %5$d
      """;

  private static final String OF_ANY_CHANGE =
      """
      scope, change_key, source, repo_id, repo_name, number, id, leftUTF8(title, 400) AS title, url,
      author_login, author_kind, teams, services, issue_keys, assistant, counted, why_not,
      first_commit_at, merged_at, coding_seconds, pickup_seconds, review_seconds, lead_seconds""";
  private static final String CHANGE =
      OF_ANY_CHANGE
          + ", sha, link_method, deployment_keys, pending_services, live_services, reverted_at, reverted_by";
  private static final String PULL_REQUEST =
      OF_ANY_CHANGE
          + """
          , state, draft, base_ref, head_ref, head_sha, commit_shas, created_at, ready_at, first_review_at,
          approved_at, closed_at, additions, deletions, changed_files""";
  private static final String LISTED_CHANGE =
      "change_key, repo_name, number, id, leftUTF8(title, 400) AS title, merged_at, reverted_at";
  private static final String LISTED_DEPLOYMENT =
      "deployment_key, service, environment, state, created_at, succeeded_at, failed, failure";
  private static final String DEPLOYMENT =
      LISTED_DEPLOYMENT
          + """
          , scope, source, repo_name, deployment_id, method, is_production, sha, last_failed_at, recovered_at,
          incidents, is_rollback, is_rework, counted, why_not, url, entity_id, rollout_id""";
  private static final String INCIDENT =
      """
      scope, incident_key, source, issue_key, leftUTF8(title, 400) AS title, services, service, opened_at,
      resolved_at, deployment_key, link_method, counted, why_not, url, entity_id""";
  private static final String DEPLOYED = "(ifNull(succeeded_at, created_at), deployment_key)";

  ResultRow change(String key) {
    return byKey("fact_changes", CHANGE, "change_key", key);
  }

  ResultRow pullRequest(String key) {
    return byKey("fact_pull_requests", PULL_REQUEST, "change_key", key);
  }

  ResultRow deployment(String key) {
    return byKey("fact_deployments", DEPLOYMENT, "deployment_key", key);
  }

  ResultRow incident(String key) {
    return byKey("fact_incidents", INCIDENT, "incident_key", key);
  }

  List<ResultRow> deploymentsOf(ResultRow change) {
    List<String> keys = change.texts("deployment_keys");
    return keys.isEmpty()
        ? List.of()
        : lookUp(
            new Query("fact_deployments", DEPLOYMENT, DEPLOYED, MAX_LISTED),
            "scope = {scope:String} AND deployment_key IN " + list("keys"),
            Map.of("scope", change.text("scope"), "keys", json(keys)));
  }

  List<ResultRow> changesOf(ResultRow deployment) {
    return lookUp(
        new Query("fact_changes", LISTED_CHANGE, "merged_at DESC, change_key", MAX_LISTED),
        "scope = {scope:String} AND has(deployment_keys, {deployment_key:String})",
        values(deployment, "scope", "deployment_key"));
  }

  List<ResultRow> incidentsOf(List<ResultRow> deployments) {
    List<String> keys =
        deployments.stream()
            .filter(one -> !one.text("incidents").equals("0"))
            .map(one -> one.text("deployment_key"))
            .toList();
    return keys.isEmpty()
        ? List.of()
        : lookUp(
            new Query("fact_incidents", INCIDENT, "opened_at, incident_key", MAX_LISTED),
            "deployment_key IN " + list("keys"),
            Map.of("keys", json(keys)));
  }

  /**
   * Returns the service's deployment before or after this one, to production or its environment.
   */
  ResultRow neighbour(ResultRow deployment, boolean isNext) {
    Map<String, String> values = values(deployment, "service", "environment", "deployment_key");
    values.put("at", millis(deployment.firstTime("succeeded_at", "created_at")));
    return first(
        lookUp(
            new Query("fact_deployments", LISTED_DEPLOYMENT, DEPLOYED + (isNext ? "" : " DESC"), 1),
            "service = {service:String} AND %s AND %s %s (fromUnixTimestamp64Milli({at:Int64}, 'UTC'), {deployment_key:String})"
                .formatted(
                    deployment.is("is_production")
                        ? "is_production"
                        : "environment = {environment:String}",
                    DEPLOYED,
                    isNext ? ">" : "<"),
            values));
  }

  /** Returns the first success of a deployment's rollout, which has its changes and incidents. */
  ResultRow firstOfRollout(ResultRow deployment) {
    return first(
        lookUp(
            new Query("fact_deployments", DEPLOYMENT, DEPLOYED, 1),
            "scope = {scope:String} AND service = {service:String} AND deployment_id = {rollout_id:String}",
            values(deployment, "scope", "service", "rollout_id")));
  }

  List<ResultRow> reviewsOf(ResultRow request) {
    return scan(
        new Query("fact_reviews", "submitted_at, state, person", "submitted_at, id", MAX_MARKS),
        "scope = {scope:String} AND repo_id = {repo_id:UInt64} AND number = {number:UInt64}",
        values(request, "scope", "repo_id", "number"));
  }

  /**
   * Returns the runs for a change's commits, and for its branch between two times. A branch name is
   * used again later, and a fork's branch may have the name of the base.
   */
  List<ResultRow> runsOf(ResultRow change, ResultRow request, Instant from, Instant to) {
    ResultRow any = request.exists() ? request : change;
    String branch = request.text("head_ref");
    List<String> shas = new ArrayList<>(request.texts("commit_shas"));
    shas.addAll(List.of(request.text("head_sha"), change.text("sha")));
    return scan(
        new Query(
            "fact_workflow_runs",
            "workflow, attempt, conclusion, started_at, finished_at, url",
            "started_at, run_id, attempt",
            MAX_MARKS),
        """
        scope = {scope:String} AND event <> 'schedule' AND (
          (head_sha <> '' AND head_sha IN %s)
          OR (branch <> '' AND branch = {branch:String}
            AND toUnixTimestamp64Milli(started_at) BETWEEN {from:Int64} AND {to:Int64}))"""
            .formatted(list("shas")),
        Map.of(
            "scope", "ci/" + any.text("source") + "/" + any.text("repo_id"),
            "shas", json(shas),
            "branch", branch.equals(request.text("base_ref")) ? "" : branch,
            "from", millis(from),
            "to", millis(to)));
  }

  List<ResultRow> tickets(List<String> keys) {
    return keys.isEmpty()
        ? List.of()
        : lookUp(
            new Query(
                "fact_issues",
                "scope, issue_key, leftUTF8(title, 400) AS title, created_at, resolved_at",
                "created_at, issue_key",
                MAX_TICKETS),
            "issue_key IN " + list("keys"),
            Map.of("keys", json(keys)));
  }

  /** Returns the transitions of tickets into a status that means "in progress", oldest first. */
  List<ResultRow> startsOf(List<ResultRow> tickets) {
    return tickets.isEmpty()
        ? List.of()
        : scan(
            new Query("fact_issue_transitions", "issue_key, at", "at", MAX_MARKS),
            "scope IN %s AND issue_key IN %s AND to_category = 'indeterminate'"
                .formatted(list("scopes"), list("keys")),
            Map.of("scopes", json(tickets, "scope"), "keys", json(tickets, "issue_key")));
  }

  /** Returns the login of each reviewer, by the column {@code person}. */
  Map<String, String> loginsOf(List<ResultRow> reviews, String source) {
    if (reviews.isEmpty()) {
      return Map.of();
    }
    String sql =
        "SELECT person, min(login) AS first_login FROM v_accounts WHERE org = {org:String}"
            + " AND source = {source:String} AND person IN %s GROUP BY person"
                .formatted(list("people"));
    return query(sql, Map.of("source", source, "people", json(reviews, "person"))).stream()
        .collect(toMap(row -> row.text("person"), row -> row.text("first_login")));
  }

  private record Query(String table, String columns, String order, int limit) {}

  private ResultRow byKey(String table, String columns, String keyColumn, String key) {
    return first(
        lookUp(
            new Query(table, columns, "version DESC", 1),
            keyColumn + " = {key:String}",
            Map.of("key", key)));
  }

  private List<ResultRow> lookUp(Query query, String condition, Map<String, String> values) {
    return query(
        LOOKUP.formatted(query.table, query.columns, condition, query.order, query.limit), values);
  }

  private List<ResultRow> scan(Query query, String condition, Map<String, String> values) {
    return query(
        SCAN.formatted(query.table, query.columns, condition, query.order, query.limit), values);
  }

  private List<ResultRow> query(String sql, Map<String, String> values) {
    Map<String, String> parameters = new HashMap<>(values);
    parameters.put("org", org);
    return clickhouse
        .query(sql + " SETTINGS date_time_output_format = 'iso'", parameters)
        .path("data")
        .valueStream()
        .map(ResultRow::new)
        .toList();
  }

  /** Returns the SQL for a parameter that is a list in JSON. */
  private static String list(String parameter) {
    return "JSONExtract({" + parameter + ":String}, 'Array(String)')";
  }

  private static String json(List<String> values) {
    ArrayNode array = JsonNodeFactory.instance.arrayNode();
    values.stream().distinct().forEach(array::add);
    return array.toString();
  }

  private static Map<String, String> values(ResultRow row, String... columns) {
    Map<String, String> values = new HashMap<>();
    List.of(columns).forEach(column -> values.put(column, row.text(column)));
    return values;
  }

  private static String json(List<ResultRow> rows, String column) {
    return json(rows.stream().map(row -> row.text(column)).toList());
  }

  private static String millis(Instant time) {
    return Long.toString(time.toEpochMilli());
  }

  private static ResultRow first(List<ResultRow> rows) {
    return rows.isEmpty() ? ResultRow.NONE : rows.get(0);
  }
}
