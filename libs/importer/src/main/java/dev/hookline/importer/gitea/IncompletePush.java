package dev.hookline.importer.gitea;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.model.Push;
import dev.hookline.provider.github.GitHubCommitParents;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A push of Gitea that lists fewer commits than it counts, or that looks forced because it ends
 * with an older commit than it follows. An ordinary {@code git pull --rebase} causes that, and only
 * the parents tell the two apart.
 *
 * @param beforeSha empty for a new branch
 */
record IncompletePush(
    long repoId,
    String eventId,
    String branch,
    boolean onDefaultBranch,
    Instant pushedAt,
    String beforeSha,
    String afterSha,
    long commitCount) {

  static final int MAX_PER_ROUND = 50;

  private static final String NOT_FETCHED =
      """
      WITH recent AS (
          SELECT repo_id, event_id, ref, on_default_branch, pushed_at, before_sha, after_sha, commit_count
          FROM pushes
          WHERE org = {org:String} AND source = 'gitea' AND pushed_at > now() - INTERVAL 7 DAY
              AND NOT is_tag AND NOT deleted AND commit_count > 0 AND repo_id IN {repos:Array(UInt64)}
      ),
      listed AS (
          SELECT repo_id, event_id, position, sha, authored_at FROM commits
          WHERE org = {org:String} AND source = 'gitea' AND pushed_at > now() - INTERVAL 7 DAY
              AND repo_id IN {repos:Array(UInt64)}
      ),
      looking_forced AS (
          SELECT recent.event_id FROM recent
          JOIN listed AS tip ON tip.event_id = recent.event_id AND tip.sha = recent.after_sha
          JOIN listed AS previous ON previous.repo_id = recent.repo_id AND previous.sha = recent.before_sha
          WHERE tip.authored_at < previous.authored_at
      )
      SELECT repo_id, event_id, ref, on_default_branch, toUnixTimestamp64Milli(pushed_at), before_sha, after_sha, commit_count
      FROM recent
      WHERE ((commit_count > 1 AND (event_id, commit_count) NOT IN (SELECT event_id, position FROM listed))
              OR event_id IN (SELECT * FROM looking_forced))
          AND concat({prefix:String}, event_id) NOT IN (
              SELECT event_id FROM normalized_events
              WHERE org = {org:String} AND source = 'gitea' AND event_type = {type:String}
                  AND received_at > now() - INTERVAL 8 DAY)
      ORDER BY pushed_at DESC, event_id
      LIMIT {limit:UInt32}""";

  /**
   * The last push before the time gives the tip. Without such a push, the first later push does.
   */
  private static final String DEFAULT_TIP =
      """
      WITH toUnixTimestamp64Milli(pushed_at) - {at:Int64} AS distance
      SELECT if(distance < 0, after_sha, before_sha) FROM pushes
      WHERE org = {org:String} AND source = 'gitea' AND repo_id = {repo:UInt64} AND on_default_branch
      ORDER BY distance >= 0, abs(distance)
      LIMIT 1""";

  /**
   * Returns the newest pushes of the last 7 days whose commits no stored event has. The tables are
   * not sorted by time, so this scans all pushes and commits of the given repositories.
   */
  static List<IncompletePush> notFetched(
      ClickHouseClient clickHouse, String org, Set<Long> repoIds) {
    List<IncompletePush> pushes = new ArrayList<>();
    clickHouse.rows(
        Sql.of(NOT_FETCHED)
            .bind("org", org)
            .bind("repos", List.copyOf(repoIds))
            .bind("limit", MAX_PER_ROUND)
            .bind("prefix", Push.FETCHED_COMMITS_PREFIX)
            .bind("type", GitHubCommitParents.EVENT_TYPE),
        row ->
            pushes.add(
                new IncompletePush(
                    row.get(0).asLong(),
                    row.get(1).asText(),
                    row.get(2).asText(),
                    row.get(3).asBoolean(),
                    Instant.ofEpochMilli(row.get(4).asLong()),
                    row.get(5).asText(),
                    row.get(6).asText(),
                    row.get(7).asLong())));
    return pushes;
  }

  /**
   * Returns whether the push may have more commits than it counts: for a new branch, Gitea stops at
   * 10.
   */
  boolean isCountCapped() {
    return beforeSha.isEmpty() && !onDefaultBranch && commitCount == 10;
  }

  /** Returns the tip of the default branch at the time of this push; empty if no push names it. */
  Optional<String> defaultTip(ClickHouseClient clickHouse, String org) {
    Sql sql =
        Sql.of(DEFAULT_TIP)
            .bind("org", org)
            .bind("repo", repoId)
            .bind("at", pushedAt.toEpochMilli());
    return Optional.of(clickHouse.text(sql, "TSV").strip()).filter(sha -> !sha.isEmpty());
  }
}
