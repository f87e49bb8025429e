package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.FluxReportIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds the SQL that selects deployment reports. It skips a Flux report that only repeats the
 * previous revision on the same day. The delivery rules would drop these repeats too, but they are
 * too many to load: one Flux Kustomization sends up to half a million a year.
 *
 * <p>A late report can change whether the next one is a repeat: if a report of revision B turns up
 * between two reports of revision A, the second A is a rollback. Reports with the same {@link
 * FluxReportIds day and target} therefore share one id in {@link ChangedIds}, and are read again
 * together.
 */
final class ReportSelection {
  /** The SQL equivalent of {@link #changedId}. */
  static final String CHANGED_ID =
      "if(source = 'flux', left(id, " + FluxReportIds.PREFIX_LENGTH + "), id)";

  private static final String WITHOUT_REPEATS =
      """
      (source != 'flux' AND %s) OR (source = 'flux' AND id IN (
          SELECT id FROM (
              SELECT id, cityHash64(%s, if(commit = '', deployed_version, commit)) AS state,
                  lagInFrame(state) OVER (ORDER BY id ROWS 1 PRECEDING) AS previous_state
              FROM deployment_reports FINAL
              WHERE org = {org:String} AND source = 'flux' AND %s AND %s)
          WHERE state != previous_state))""";

  /**
   * The commit hash column of each table, by table name, that is searched to find a commit's
   * repository. The first 7 characters of these columns are indexed.
   */
  static final Map<String, String> HASH_COLUMNS =
      Map.of("commits", "sha", "pushes", "after_sha", "pull_requests", "merge_commit_sha");

  private static final String HOLDERS =
      """
      SELECT %2$s AS hash, concat(source, ':', toString(toInt64(repo_id))) AS holder FROM %1$s FINAL
      WHERE org = {org:String} AND left(%2$s, 7) IN (SELECT left(commit, 7) FROM reports WHERE repository = '' AND commit != '')""";

  private static final String WITH_HOLDERS =
      """
      WITH reports AS (
          SELECT * EXCEPT first_at REPLACE (first_at AS at)
          FROM (SELECT *, argMin(at, assumed_at) OVER (PARTITION BY source, id) AS first_at FROM (%s))
          ORDER BY version DESC LIMIT 1 BY source, id)
      SELECT reports.* REPLACE (if(reports.repository != '', reports.repository, arrayStringConcat(arraySort(arrayDistinct(
          arrayMap(pair -> concat('%s', pair.2), arrayFilter(pair -> startsWith(pair.1, commit), pairs)))))) AS repository)
      FROM reports LEFT JOIN (SELECT left(hash, 7) AS prefix, groupUniqArray((hash, holder)) AS pairs FROM (%s) GROUP BY prefix) AS holders
          ON left(commit, 7) = prefix""";

  private ReportSelection() {}

  /**
   * Wraps a query of deployment reports to fill in {@code repository} where it is empty. The new
   * value lists the repositories that contain the report's commit, each prefixed with {@link
   * ServiceDirectory#HOLDER}. Of the rows with one id, it keeps the newest, with the last time that
   * any of them has stated, or else the first receipt.
   */
  static Sql withHolders(Sql reports) {
    List<Sql> holders = new ArrayList<>();
    HASH_COLUMNS.forEach((table, column) -> holders.add(Sql.of(HOLDERS.formatted(table, column))));
    return Conditions.format(
        WITH_HOLDERS, reports, ServiceDirectory.HOLDER, Conditions.union(holders));
  }

  static String changedId(DeploymentReport report) {
    return FluxReportIds.isFromFlux(report)
        ? report.id().substring(0, FluxReportIds.PREFIX_LENGTH)
        : report.id();
  }

  /**
   * Returns the SQL condition that selects the changed deployment reports, except those that Flux
   * has only repeated. It also sets a lower bound on {@code id}, because the primary index cannot
   * use {@link #CHANGED_ID}.
   */
  static Sql condition(ChangedIds changed) {
    InputTable<?> table = InputTable.of(DeploymentReport.class);
    boolean readsAll = changed.overflowed().contains(table.group());
    Set<String> ids = changed.idsOf(table.group());
    return Conditions.format(
        WITHOUT_REPEATS,
        readsAll ? Conditions.ALL : Conditions.in("id", ids),
        CHANGED_ID,
        readsAll ? Conditions.ALL : fromFirstDay(ids),
        changed.condition(table));
  }

  private static Sql fromFirstDay(Set<String> changedIds) {
    return changedIds.stream()
        .filter(id -> id.length() == FluxReportIds.PREFIX_LENGTH)
        .min(Comparator.naturalOrder())
        .map(first -> Sql.of("id >= {first_id:String}").bind("first_id", first))
        .orElse(Sql.of("false"));
  }
}
