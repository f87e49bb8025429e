-- Each commit with its first push to the default branch, and with its first push to another branch.
CREATE VIEW ${database}.first_pushed_commits
(
    org               LowCardinality(String) COMMENT 'organisation',
    source            LowCardinality(String) COMMENT 'provider, such as github',
    repo_id           UInt64 COMMENT 'repository',
    on_default_branch Bool COMMENT 'whether it was pushed to the default branch',
    sha               String COMMENT 'id of the commit',
    pushed_at         DateTime64(3, 'UTC') COMMENT 'when it was pushed there first',
    branch            String COMMENT 'branch of that push',
    authored_at       DateTime64(3, 'UTC') COMMENT 'when it was written',
    paths             Array(String) COMMENT 'changed files, as in commits',
    place             UInt64 COMMENT 'place on the branch: grows with the time of the push, then with the position in it'
) AS
SELECT
    org, source, repo_id, on_default_branch, sha, push.1 AS pushed_at, push.3 AS branch, push.4 AS authored_at,
    push.5 AS paths,
    toUInt64(toUnixTimestamp64Milli(pushed_at)) * 4096 + push.2 AS place
FROM
(
    SELECT org, source, repo_id, on_default_branch, sha,
        argMin((pushed_at, position, branch, authored_at, paths), (pushed_at, event_id, position)) AS push
    FROM ${database}.commits FINAL
    -- On other branches a merge brings many commits that are not new.
    WHERE on_default_branch OR is_new
    GROUP BY org, source, repo_id, on_default_branch, sha
);
