-- Pushed commits. A commit that was pushed to the default branch and to another one has two rows.
CREATE TABLE IF NOT EXISTS ${database}.commits
(
    org               LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source            LowCardinality(String) COMMENT 'provider, such as github',
    repo_id           UInt64 COMMENT 'repository',
    on_default_branch Bool COMMENT 'whether it was pushed to the default branch',
    sha               String COMMENT 'id of the commit',
    branch            String COMMENT 'branch that it was pushed to first',
    pushed_at         DateTime64(3, 'UTC') COMMENT 'when it was pushed there',
    place             UInt64 COMMENT 'place on the branch: grows with the time of the push, then with the position within it',
    authored_at       DateTime64(3, 'UTC') COMMENT 'when it was written',
    folders           Array(String) COMMENT 'folders with changed files',
    version           UInt64 COMMENT 'the row with the highest version, which is the first push, wins'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, on_default_branch, repo_id, sha)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_commits TO ${database}.commits AS
WITH
    text -> if(match(text, '^(19[7-9]|20[0-9])[0-9]-'), parseDateTime64BestEffortOrNull(text, 3, 'UTC'), NULL) AS time,
    JSONExtract(ifNull(payload, ''), 'Tuple(
        ref String,
        repository Tuple(default_branch String, pushed_at UInt32),
        commits Array(Tuple(
            id String, distinct Bool, timestamp String,
            added Array(String), removed Array(String), modified Array(String))))') AS body,
    arrayJoin(arrayZip(arrayEnumerate((body).commits), (body).commits)) AS item,
    item.2 AS commit
SELECT
    org,
    source,
    repo_id,
    (body).ref = concat('refs/heads/', (body).repository.default_branch) AS on_default_branch,
    (commit).id AS sha,
    substring((body).ref, 12) AS branch,
    toDateTime64((body).repository.pushed_at, 3, 'UTC') AS pushed_at,
    toUInt64((body).repository.pushed_at) * 65536 + item.1 AS place,
    assumeNotNull(time((commit).timestamp)) AS authored_at,
    arraySort(arrayDistinct(arrayMap(
        file -> extract(file, '^(?:.*/)?'),
        arrayConcat((commit).added, (commit).removed, (commit).modified)))) AS folders,
    (4294967295 - (body).repository.pushed_at) * 4294967296 + cityHash64(payload) % 4294967296 AS version
FROM ${database}.routed_github_code
WHERE event_type = 'push' AND source = 'github'
    AND repo_id > 0 AND (body).repository.pushed_at > 0 AND startsWith((body).ref, 'refs/heads/')
    AND sha <> '' AND time((commit).timestamp) IS NOT NULL
    -- On other branches a merge brings many commits that are not new.
    AND (on_default_branch OR (commit).distinct);
