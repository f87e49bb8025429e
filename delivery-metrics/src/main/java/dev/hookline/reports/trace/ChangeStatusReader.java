package dev.hookline.reports.trace;

import static java.util.stream.Collectors.toMap;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.ResultRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Reads the deployment status of several changes of an organisation at once. */
public final class ChangeStatusReader {
  // Both queries filter by scope, which is part of the primary key, so they read few rows.
  private static final String DEPLOYMENT_STATUS =
      """
      SELECT scope, change_key, why_not, deployment_keys, live_services, pending_services,
          is_certainly_live, reverted_at, reverted_by,
          ifNull(link_method, '') = 'time' OR change_key IN (
              SELECT change_key FROM fact_shared_changes FINAL
              WHERE org = {org:String} AND scope IN {scopes:Array(String)}
                  AND change_key IN {keys:Array(String)} AND link_method = 'time') AS is_guess
      FROM fact_changes FINAL
      WHERE org = {org:String} AND scope IN {scopes:Array(String)} AND change_key IN {keys:Array(String)}
      """;
  private static final String DEPLOYMENTS =
      """
      SELECT deployment_key, service, sha, is_sha_guessed, succeeded_at AS live_at
      FROM fact_deployments FINAL
      WHERE org = {org:String} AND scope IN {scopes:Array(String)}
          AND deployment_key IN {keys:Array(String)} AND succeeded_at IS NOT NULL
      """;

  /**
   * Selects the deployment that brought a change back to a service after the last rollback that
   * removed it, unless another environment has run the change for longer. A commit lacks the change
   * if it was live before the change's first deployment, or was pushed before the merge. A commit
   * that leaves the default branch may be a hotfix of the restored one, so it is the last choice.
   */
  private static final String RETURNS =
      """
      WITH org = {org:String} AND scope IN {scopes:Array(String)} AS in_scope
      SELECT * FROM (SELECT change_key, service, deployment_key, live_at,
          maxIf(live_at, is_rollback AND lacks) OVER (PARTITION BY change_key, service, environment) AS removed_at FROM (
          SELECT *, minIf(live_at, has(deployment_keys, deployment_key)) OVER (PARTITION BY change_key, service) AS shipped_at,
              on_default < maxIf(on_default, has(deployment_keys, deployment_key)) OVER (PARTITION BY change_key, service) AS is_aside,
              first_live_at < shipped_at OR (first_live_at > shipped_at AND commit != sha AND commit = pushed AND first_pushed_at < merged_at) AS lacks
          FROM (SELECT scope, service, environment, deployment_key, is_rollback, succeeded_at AS live_at, ifNull(sha, deployment_key) AS commit,
                  min(live_at) OVER (PARTITION BY scope, service, commit) AS first_live_at
              FROM fact_deployments FINAL WHERE in_scope AND is_production AND succeeded_at IS NOT NULL
              QUALIFY max(is_rollback) OVER (PARTITION BY scope, service)) AS deployments
          LEFT JOIN (SELECT sha AS pushed, min(pushed_at) AS first_pushed_at, argMin(on_default_branch, pushed_at) AS on_default
              FROM commits WHERE org = {org:String} AND repo_id IN (SELECT repo_id FROM fact_deployments WHERE in_scope AND is_rollback)
              GROUP BY sha) AS pushes ON commit = pushed
          JOIN (SELECT scope AS change_scope, change_key, sha, merged_at, deployed_at, deployment_keys, arrayJoin(live_services) AS live_service
              FROM fact_changes FINAL WHERE in_scope AND change_key IN {keys:Array(String)}) AS changes ON scope = change_scope AND service = live_service
          WHERE live_at >= deployed_at)
      QUALIFY NOT lacks AND live_at > ifNull(removed_at, toDateTime(0))
      ORDER BY is_aside, live_at LIMIT 1 BY change_key, service) WHERE removed_at IS NOT NULL""";

  /** The number of keys in one query, chosen to stay within the size limit of a query parameter. */
  private static final int KEYS_PER_QUERY = 200;

  private final ClickHouseClient clickhouse;
  private final String org;

  public ChangeStatusReader(ClickHouseClient clickhouse, String org) {
    this.clickhouse = clickhouse;
    this.org = org;
  }

  /**
   * Returns the status of each given pull request (a row of {@code fact_pull_requests}) or direct
   * commit (a row of {@code fact_changes}), in the same order.
   */
  public List<ChangeStatus> read(List<ResultRow> changes) {
    List<String> scopes = changes.stream().map(row -> row.text("scope")).distinct().toList();
    Stream<String> mergedKeys =
        changes.stream().filter(row -> row.has("merged_at")).map(row -> row.text("change_key"));
    Map<String, ResultRow> statusByChange =
        rowsByKey(Sql.of(DEPLOYMENT_STATUS).bind("scopes", scopes), "change_key", mergedKeys);
    Stream<String> deploymentKeys =
        statusByChange.values().stream().flatMap(row -> row.texts("deployment_keys").stream());
    Map<String, ResultRow> deploymentsByKey =
        rowsByKey(Sql.of(DEPLOYMENTS).bind("scopes", scopes), "deployment_key", deploymentKeys);
    List<ResultRow> returns = returnsOf(statusByChange.values());

    List<ChangeStatus> statuses = new ArrayList<>();
    for (ResultRow row : changes) {
      ResultRow change =
          row.has("merged_at")
              ? row.join(statusByChange.getOrDefault(row.text("change_key"), row))
              : ResultRow.MISSING;
      List<ResultRow> deployments =
          change.texts("deployment_keys").stream()
              .map(deploymentsByKey::get)
              .filter(Objects::nonNull)
              .sorted(
                  Comparator.comparing((ResultRow deployment) -> deployment.time("live_at"))
                      .thenComparing(deployment -> deployment.text("service")))
              .toList();
      List<ResultRow> own =
          returns.stream()
              .filter(next -> next.text("change_key").equals(row.text("change_key")))
              .toList();
      statuses.add(
          new ChangeStatus(change, row.has("number") ? row : ResultRow.MISSING, deployments, own));
    }
    return statuses;
  }

  /** Returns the {@link ChangeStatus#returns} of rows of {@code fact_changes}. */
  List<ResultRow> returnsOf(Collection<ResultRow> changes) {
    List<ResultRow> live =
        changes.stream().filter(row -> !row.texts("live_services").isEmpty()).toList();
    Sql select =
        Sql.of(RETURNS)
            .bind("scopes", live.stream().map(row -> row.text("scope")).distinct().toList());
    return rows(select, live.stream().map(row -> row.text("change_key"))).toList();
  }

  private Map<String, ResultRow> rowsByKey(Sql select, String keyColumn, Stream<String> keys) {
    return rows(select, keys).collect(toMap(row -> row.text(keyColumn), row -> row, (a, b) -> b));
  }

  private Stream<ResultRow> rows(Sql select, Stream<String> keys) {
    return keys.distinct()
        .gather(Gatherers.windowFixed(KEYS_PER_QUERY))
        .flatMap(
            batch ->
                ResultRow.query(clickhouse, select.bind("org", org).bind("keys", batch)).stream());
  }
}
