package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.reports.panel.PanelFilter;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Counts the stored objects that could be deployments or incidents, and are none yet. */
record Evidence(ClickHouseClient clickhouse, PanelFilter filter) {

  /**
   * Objects of one name in one repository.
   *
   * @param repository empty if it is unknown, and for issues
   * @param name of the workflow, environment or label, or what tags begin with
   * @param detail the job; for issues, labels or types
   * @param onBranch how many ran on the default branch
   * @param example the newest branch or tag
   */
  record Row(
      String repository,
      String name,
      String detail,
      String branch,
      long count,
      long onBranch,
      String example,
      String lastDay) {}

  private static final String IN_RANGE =
      "at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}";

  /** If most of a group's commits are in production already, another rule has counted them. */
  private static final String GROUPS =
      """
      WITH ref = default_branch AND ref != '' OR default_branch = '' AND ref IN ('main', 'master') AS is_default
      SELECT repo, subject, detail, maxIf(ref, is_default) AS main, %s AS n, countIf(is_default) AS on_main,
             argMax(ref, (at, ref)) AS example, toDate(max(at)) AS last_day
      FROM (%s) AS found
      LEFT JOIN (SELECT source, repo_id, name AS repo, default_branch FROM repositories FINAL
                 WHERE org = {org:String}
                 ORDER BY version DESC, name DESC LIMIT 1 BY source, repo_id) AS named USING (source, repo_id)
      WHERE %s AND length(subject) + length(detail) <= 400
      GROUP BY repo, subject, detail
      HAVING count() >= 2 * countIf(commit IN (
        SELECT assumeNotNull(sha) FROM v_deployments
        WHERE org = {org:String} AND is_production AND succeeded_at IS NOT NULL AND sha IS NOT NULL))
      ORDER BY n DESC, repo, subject, detail LIMIT 4000
      """;

  private static final String RUNS =
      """
      SELECT source, repo_id, workflow AS subject, '' AS detail, branch AS ref, sha AS commit, updated_at AS at
      FROM workflow_runs FINAL
      WHERE org = {org:String} AND conclusion = 'success' AND NOT startsWith(event, 'pull_request')
      """;

  private static final String JOBS =
      """
      SELECT source, repo_id, workflow AS subject, detail, branch AS ref, sha AS commit, updated_at AS at
      FROM (SELECT * FROM workflow_runs FINAL
            WHERE org = {org:String} AND NOT startsWith(event, 'pull_request')) AS runs
      JOIN (SELECT DISTINCT source, repo_id, run_id, attempt, name AS detail FROM workflow_jobs FINAL
            WHERE org = {org:String} AND conclusion = 'success'
              AND match(name, '(?i)deploy|deliver|roll|ship|promote|cd|prod|prd|live|release|publish')) AS jobs
      USING (source, repo_id, run_id, attempt)
      """;

  private static final String ENVIRONMENTS =
      """
      SELECT source, repo_id, environment AS subject, '' AS detail, '' AS ref, ifNull(sha, '') AS commit,
             assumeNotNull(succeeded_at) AS at
      FROM v_deployments
      WHERE org = {org:String} AND NOT is_production AND succeeded_at IS NOT NULL AND method != 'release'
      """;

  private static final String NEWEST_TAGS =
      """
      (SELECT source, repo_id, name AS tag, argMax(sha, pushed_at) AS tagged, max(pushed_at) AS tagged_at
       FROM tags FINAL WHERE org = {org:String} GROUP BY source, repo_id, name) AS newest
      """;

  /**
   * The subject is what stands before the version, such as cart-v, or else before the last part.
   */
  private static final String TAGS =
      """
      WITH '^((?:.*?[-_/@])??v?)[0-9]+(?:[._-][0-9]|$)' AS versioned
      SELECT source, repo_id, '' AS detail, tag AS ref, tagged AS commit, tagged_at AS at,
             if(match(tag, versioned), extract(tag, versioned), extract(tag, '^(.*[-_/@])')) AS subject
      FROM %s
      WHERE (subject != '' OR match(tag, versioned))
        AND NOT match(tag, '(?i)[0-9][-._]?(rc|alpha|beta|pre|dev|next|canary|snapshot)')
      """
          .formatted(NEWEST_TAGS);

  private static final String RELEASES =
      """
      SELECT source, repo_id, '' AS subject, '' AS detail, tag AS ref, if(sha = '', tagged, sha) AS commit,
             published_at AS at
      FROM (SELECT source, repo_id, tag, sha, published_at FROM releases FINAL
            WHERE org = {org:String} AND NOT is_prerelease) AS published
      LEFT JOIN %s USING (source, repo_id, tag)
      """
          .formatted(NEWEST_TAGS);

  private static final String ISSUES =
      """
      SELECT min(mark.2) AS subject, mark.1 AS detail, count() AS n, toDate(max(at)) AS last_day
      FROM (
        SELECT arrayJoin(arrayPushBack(arrayMap(label -> ('labels', label), labels), ('types', toString(type)))) AS mark,
               created_at AS at
        FROM issues FINAL
        WHERE org = {org:String} AND NOT deleted
          AND (source, toString(id)) NOT IN (SELECT source, incident_id FROM v_incidents WHERE org = {org:String}))
      WHERE %s AND length(mark.2) <= 400
      GROUP BY detail, lowerUTF8(mark.2) ORDER BY n DESC, subject, detail LIMIT 4000
      """
          .formatted(IN_RANGE);

  List<Row> workflows() {
    return groups(RUNS);
  }

  List<Row> jobs() {
    return groups(JOBS);
  }

  List<Row> environments() {
    return groups(ENVIRONMENTS);
  }

  List<Row> tags() {
    // A clone and its provider both have each tag.
    return rows(GROUPS.formatted("uniqExact(ref)", TAGS, IN_RANGE));
  }

  List<Row> releases() {
    return groups(RELEASES);
  }

  List<Row> issues() {
    return rows(ISSUES);
  }

  /** Returns the repositories in which a deployment has ever counted. */
  Set<String> deployingRepositories() {
    return names("repo_name", "v_deployments", "counted");
  }

  /** Returns the environments that have ever counted as production. */
  Set<String> productionEnvironments() {
    return names("lowerUTF8(environment)", "v_deployments", "is_production AND environment != ''");
  }

  boolean hasIncidents() {
    return !names("source", "v_incidents", "true").isEmpty();
  }

  private Set<String> names(String column, String view, String condition) {
    Set<String> names = new TreeSet<>();
    query(
            "SELECT DISTINCT %s AS found FROM %s WHERE org = {org:String} AND %s"
                .formatted(column, view, condition))
        .forEach(row -> names.add(row.get("found").asText()));
    return names;
  }

  private List<Row> groups(String objects) {
    return rows(GROUPS.formatted("count()", objects, IN_RANGE));
  }

  private List<Row> rows(String sql) {
    return query(sql)
        .valueStream()
        .map(
            row ->
                new Row(
                    row.path("repo").asText(),
                    row.path("subject").asText(),
                    row.path("detail").asText(),
                    row.path("main").asText(),
                    row.path("n").asLong(),
                    row.path("on_main").asLong(),
                    row.path("example").asText(),
                    row.path("last_day").asText()))
        .toList();
  }

  private JsonNode query(String sql) {
    return clickhouse.query(sql, filter.parameters()).path("data");
  }
}
