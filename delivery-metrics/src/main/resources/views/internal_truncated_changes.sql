-- The number of changes per repository that match a filter and arrived in a truncated push, of which Gitea listed only
-- the newest commits. A push no longer counts as truncated once the worker has fetched its commits, in an event whose
-- id starts with Push.FETCHED_COMMITS_PREFIX.
CREATE VIEW ${database}.internal_truncated_changes AS
SELECT repo_name, count() AS changes
FROM ${database}.internal_dora_changes(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
WHERE source = 'gitea' AND counted AND change_key IN (
    SELECT change_key
    FROM
    (
        SELECT change_key, repo_id, arrayJoin(arrayPushBack(commit_shas, head_sha)) AS tip, false AS is_direct
        FROM ${database}.fact_pull_requests FINAL
        WHERE org = {org:String} AND source = 'gitea' AND merged_at < {to:DateTime64(3, 'UTC')}
        UNION ALL
        SELECT change_key, repo_id, sha, true FROM ${database}.fact_changes FINAL
        WHERE org = {org:String} AND source = 'gitea' AND kind = 'commit'
    )
    -- The push that merges a long pull request is truncated too, but its commits came with the pushes to its branch.
    WHERE (repo_id, tip, is_direct) IN (
        SELECT repo_id, after_sha, on_default_branch FROM ${database}.pushes
        WHERE org = {org:String} AND source = 'gitea' AND NOT is_tag AND commit_count > 1
            AND (event_id, commit_count) NOT IN (SELECT event_id, position FROM ${database}.commits WHERE org = {org:String} AND source = 'gitea')
            AND concat('import:commits:', event_id) NOT IN (
                SELECT event_id FROM ${database}.commits WHERE org = {org:String} AND source = 'gitea' AND startsWith(event_id, 'import:commits:'))))
GROUP BY repo_name;
