package dev.hookline.reports.trace;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.ResultRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads the deployment status of several changes of an organisation at once. */
public final class ChangeStatusReader {
  // Both queries filter by scope, which is part of the primary key, so they read few rows.
  private static final String DEPLOYMENT_STATUS =
      """
      SELECT change_key, why_not, deployment_keys, live_services, pending_services,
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
      statuses.add(
          new ChangeStatus(change, row.has("number") ? row : ResultRow.MISSING, deployments));
    }
    return statuses;
  }

  private Map<String, ResultRow> rowsByKey(Sql select, String keyColumn, Stream<String> keys) {
    List<String> distinctKeys = keys.distinct().toList();
    Map<String, ResultRow> rows = new HashMap<>();
    for (int i = 0; i < distinctKeys.size(); i += KEYS_PER_QUERY) {
      List<String> batch =
          distinctKeys.subList(i, Math.min(distinctKeys.size(), i + KEYS_PER_QUERY));
      ResultRow.query(clickhouse, select.bind("org", org).bind("keys", batch))
          .forEach(row -> rows.put(row.text(keyColumn), row));
    }
    return rows;
  }
}
