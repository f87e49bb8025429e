package dev.hookline.importer.github;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.EventKey;
import dev.hookline.provider.github.GitHubCommitParents;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * A deployed commit whose ancestors are not stored, so that Hookline had to guess which changes it
 * contains.
 *
 * @param since the time of the oldest merge or commit that the guess affects
 */
record GuessedDeployment(long repoId, String repoName, String sha, Instant since) {

  private static final String EVENT_ID_PREFIX =
      EventKey.PREFIX + GitHubCommitParents.EVENT_TYPE + ":";

  /**
   * Selects the deployed commits whose ancestors still have to be fetched. Such a commit either has
   * changes that are linked to its deployment only by time, or is on a topic branch whose starting
   * point Hookline had to guess. A branch does not count as a topic branch if it has over 100
   * commits or is the base of a pull request.
   */
  private static final String NOT_FETCHED =
      """
      WITH deployments AS (
          SELECT deployment_key, source, repo_id, repo_name, assumeNotNull(sha) AS deployed_sha, created_at
          FROM v_deployments
          WHERE org = {org:String} AND is_production AND succeeded_at IS NOT NULL
              AND match(ifNull(sha, ''), '^[0-9a-f]{7,64}$')
      ), topic_branches AS (
          SELECT repo_id, groupUniqArray(sha) AS shas, min(authored_at) AS started_at FROM commits
          WHERE org = {org:String} AND source = 'github' AND is_new AND NOT on_default_branch AND empty(parents)
              AND (repo_id, branch) IN (
                  SELECT repo_id, branch FROM commits
                  WHERE org = {org:String} AND source = 'github' AND is_new AND NOT on_default_branch
                      AND sha IN (SELECT deployed_sha FROM deployments WHERE source = 'github'))
              AND (repo_id, branch) NOT IN (
                  SELECT repo_id, base_ref FROM v_pull_requests WHERE org = {org:String} AND source = 'github')
          GROUP BY repo_id, branch HAVING length(shas) <= 100
      ), guesses AS (
          SELECT c.repo_id AS repo_id, c.repo_name AS repo_name, deployed_sha, created_at, merged_at AS since
          FROM (
              SELECT repo_id, repo_name, merged_at, arrayJoin(deployment_keys) AS deployment_key FROM v_changes
              WHERE org = {org:String} AND source = 'github' AND link_method = 'time'
          ) AS c
          JOIN deployments AS d USING (deployment_key)
          UNION ALL
          SELECT repo_id, repo_name, deployed_sha, created_at, started_at
          FROM (SELECT repo_id, arrayJoin(shas) AS deployed_sha, started_at FROM topic_branches) AS t
          JOIN deployments AS d USING (repo_id, deployed_sha)
          WHERE d.source = 'github'
      )
      SELECT repo_id, any(repo_name) AS repo_name, deployed_sha AS sha, toDateTime(min(since)) AS since FROM guesses
      WHERE repo_id NOT IN {paused:Array(UInt64)}
          AND concat({prefix:String}, toString(repo_id), ':', deployed_sha) NOT IN (
              SELECT replaceRegexpOne(event_id, ':[^:]*$', '') FROM normalized_events
              WHERE org = {org:String} AND source = 'github' AND event_type = {type:String})
      GROUP BY repo_id, deployed_sha
      ORDER BY max(created_at) DESC, repo_id, deployed_sha
      LIMIT 1000""";

  /**
   * Returns a value that changes with the organisation's facts. It also changes every day, because
   * a late push can reveal a topic branch without changing a fact. The query reads one row per
   * scope.
   */
  static String factsVersion(ClickHouseClient clickHouse, String org) {
    Sql sql =
        Sql.of("SELECT today(), sum(version) FROM fact_scopes FINAL WHERE org = {org:String}");
    return clickHouse.text(sql.bind("org", org), "TSV");
  }

  /**
   * Returns up to 1,000 guessed deployments whose ancestors have not been fetched, newest first.
   */
  static List<GuessedDeployment> notFetched(
      ClickHouseClient clickHouse, String org, Collection<Long> pausedRepoIds) {
    return clickHouse.list(
        Sql.of(NOT_FETCHED)
            .bind("org", org)
            .bind("paused", List.copyOf(pausedRepoIds))
            .bind("prefix", EVENT_ID_PREFIX)
            .bind("type", GitHubCommitParents.EVENT_TYPE),
        GuessedDeployment.class);
  }

  /**
   * Returns a key for the repository and commit, because a commit can be in several repositories.
   */
  String key() {
    return repoId + ":" + sha;
  }

  /**
   * Returns the id for the event that carries the fetched ancestors. It ends with a hash of the
   * payload, because a second fetch may give a different payload, and the Flink job rejects a
   * different payload under a known id.
   */
  String eventId(String payload) {
    return EVENT_ID_PREFIX + key() + ":" + EventKey.digest(payload);
  }
}
