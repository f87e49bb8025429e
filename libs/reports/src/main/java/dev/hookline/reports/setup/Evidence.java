package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.reports.panel.KnownNames;
import dev.hookline.reports.panel.PanelFilter;
import java.util.List;
import java.util.Set;

/** Counts the stored objects that could be deployments or incidents, but do not count yet. */
record Evidence(ClickHouseClient clickhouse, PanelFilter filter) {

  /**
   * Objects of one name in one repository.
   *
   * @param repository empty if it is unknown, and for issues
   * @param name of the workflow, environment or label, or the prefix of the tags
   * @param detail the name of the job; for issues, the word labels or types
   * @param onBranch how many ran on the default branch
   * @param example the newest branch or tag
   */
  record ObjectGroup(
      String repository,
      String name,
      String detail,
      String branch,
      long count,
      long onBranch,
      String example,
      String lastDay) {}

  /**
   * Groups the objects that one of the queries below selects. Drops a group if most of its commits
   * are in production, because another rule counts them already. A clone and its provider both
   * report each tag.
   */
  private static final String GROUPS =
      """
      WITH ref = default_branch AND ref != '' OR default_branch = '' AND ref IN ('main', 'master') AS is_default
      SELECT repo AS repository, subject AS name, detail, maxIf(ref, is_default) AS branch,
             if({are_tags:Bool}, uniqExact(ref), count()) AS count, countIf(is_default) AS onBranch,
             argMax(ref, (at, ref)) AS example, toDate(max(at)) AS lastDay
      FROM (%s) AS found
      LEFT JOIN (SELECT source, repo_id, name AS repo, default_branch FROM repositories FINAL
                 WHERE org = {org:String}
                 ORDER BY version DESC, name DESC LIMIT 1 BY source, repo_id) AS named USING (source, repo_id)
      WHERE at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
        AND length(subject) + length(detail) <= 400
      GROUP BY repo, subject, detail
      HAVING count() >= 2 * countIf(commit IN (
        SELECT assumeNotNull(sha) FROM v_deployments
        WHERE org = {org:String} AND is_production AND succeeded_at IS NOT NULL AND sha IS NOT NULL))
      ORDER BY count DESC, repo, subject, detail LIMIT 4000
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

  /**
   * Selects tags. The subject is the prefix before the version or the last part, such as cart-v.
   */
  private static final String TAGS =
      """
      WITH '^((?:.*?[-_/@])??v?)[0-9]+(?:[._-][0-9]|$)' AS versioned
      SELECT source, repo_id, '' AS detail, tag AS ref, tagged AS commit, tagged_at AS at,
             if(match(tag, versioned), extract(tag, versioned), extract(tag, '^(.*[-_/@])')) AS subject
      FROM (SELECT source, repo_id, name AS tag, argMax(sha, pushed_at) AS tagged, max(pushed_at) AS tagged_at
            FROM tags FINAL WHERE org = {org:String} GROUP BY source, repo_id, name) AS newest
      WHERE (subject != '' OR match(tag, versioned))
        AND NOT match(tag, '(?i)[0-9][-._]?(rc|alpha|beta|pre|dev|next|canary|snapshot)')
      """;

  private static final String RELEASES =
      """
      SELECT source, repo_id, '' AS subject, '' AS detail, tag AS ref, if(sha = '', tagged, sha) AS commit,
             published_at AS at
      FROM (SELECT source, repo_id, tag, sha, published_at FROM releases FINAL
            WHERE org = {org:String} AND NOT is_prerelease) AS published
      LEFT JOIN (SELECT source, repo_id, name AS tag, argMax(sha, pushed_at) AS tagged
                 FROM tags FINAL WHERE org = {org:String} GROUP BY source, repo_id, name) AS newest
      USING (source, repo_id, tag)
      """;

  private static final String ISSUES =
      """
      SELECT '' AS repository, min(mark.2) AS name, mark.1 AS detail, '' AS branch, count() AS count,
             0 AS onBranch, '' AS example, toDate(max(at)) AS lastDay
      FROM (
        SELECT arrayJoin(arrayPushBack(arrayMap(label -> ('labels', label), labels), ('types', toString(type)))) AS mark,
               created_at AS at
        FROM issues FINAL
        WHERE org = {org:String} AND NOT deleted
          AND (source, toString(id)) NOT IN (SELECT source, incident_id FROM v_incidents WHERE org = {org:String}))
      WHERE at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
        AND length(mark.2) <= 400
      GROUP BY detail, lowerUTF8(mark.2) ORDER BY count DESC, name, detail LIMIT 4000
      """;

  List<ObjectGroup> workflows() {
    return groups(RUNS);
  }

  List<ObjectGroup> jobs() {
    return groups(JOBS);
  }

  List<ObjectGroup> environments() {
    return groups(ENVIRONMENTS);
  }

  List<ObjectGroup> tags() {
    return rows(filter.bind(GROUPS.formatted(TAGS)).bind("are_tags", true));
  }

  List<ObjectGroup> releases() {
    return groups(RELEASES);
  }

  List<ObjectGroup> issues() {
    return rows(filter.bind(ISSUES));
  }

  /** Returns the repositories in which a deployment has ever counted. */
  Set<String> deployingRepositories() {
    return names(
        "SELECT DISTINCT repo_name FROM v_deployments WHERE org = {org:String} AND counted");
  }

  /** Returns the environments that have ever counted as production. */
  Set<String> productionEnvironments() {
    return names(
        """
        SELECT DISTINCT lowerUTF8(environment) FROM v_deployments
        WHERE org = {org:String} AND is_production AND environment != ''
        """);
  }

  boolean hasIncidents() {
    return !names("SELECT source FROM v_incidents WHERE org = {org:String} LIMIT 1").isEmpty();
  }

  private Set<String> names(String query) {
    return new KnownNames(clickhouse).names(filter.bind(query));
  }

  private List<ObjectGroup> groups(String objects) {
    return rows(filter.bind(GROUPS.formatted(objects)).bind("are_tags", false));
  }

  private List<ObjectGroup> rows(Sql query) {
    return List.of(
        new ObjectMapper().convertValue(clickhouse.query(query).path("data"), ObjectGroup[].class));
  }
}
