-- Pull requests.
CREATE TABLE IF NOT EXISTS ${database}.pull_requests
(
    org              LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source           LowCardinality(String) COMMENT 'provider, such as github',
    repo_id          UInt64 COMMENT 'repository',
    number           UInt64 COMMENT 'number within the repository',
    id               UInt64 COMMENT 'the provider''s id',
    title            String COMMENT 'title',
    author_id        String COMMENT 'account that opened it; empty if it was deleted',
    author_login     String COMMENT 'login of that account',
    author_is_bot    Bool COMMENT 'whether the provider calls that account a bot',
    state            LowCardinality(String) COMMENT 'open, merged or closed',
    draft            Bool COMMENT 'whether it is a draft',
    created_at       DateTime64(3, 'UTC') COMMENT 'when it was opened',
    merged_at        Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was merged',
    closed_at        Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was merged or closed',
    merge_commit_sha String COMMENT 'commit that brought it into its base branch; empty unless merged',
    head_repo_id     UInt64 COMMENT 'repository of its branch; another one if it comes from a fork',
    head_ref         String COMMENT 'its branch',
    base_ref         LowCardinality(String) COMMENT 'branch that it goes into',
    additions        Nullable(UInt64) COMMENT 'lines added; NULL if unknown',
    deletions        Nullable(UInt64) COMMENT 'lines deleted; NULL if unknown',
    changed_files    Nullable(UInt64) COMMENT 'files changed; NULL if unknown',
    url              String COMMENT 'its page',
    version          UInt64 COMMENT 'the row with the highest version wins'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, repo_id, number)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_pull_requests TO ${database}.pull_requests AS
WITH
    -- Dates such as 0000-00-00 would become a date of this year.
    text -> if(match(text, '^(19[7-9]|20[0-9])[0-9]-'), parseDateTime64BestEffortOrNull(text, 3, 'UTC'), NULL) AS time,
    JSONExtract(ifNull(payload, ''), 'Tuple(
        pull_request Tuple(
            id UInt64, number UInt64, title String, state String, draft Bool, merged Bool, html_url String,
            user Tuple(id UInt64, login String, type String),
            created_at String, updated_at String, merged_at String, closed_at String, merge_commit_sha String,
            head Tuple(ref String, repo Tuple(id UInt64)),
            base Tuple(ref String),
            additions Nullable(UInt64), deletions Nullable(UInt64), changed_files Nullable(UInt64)))') AS body,
    (body).pull_request AS pr,
    time((pr).updated_at) AS updated_at
SELECT
    org,
    source,
    repo_id,
    (pr).number AS number,
    (pr).id AS id,
    leftUTF8((pr).title, 300) AS title,
    if((pr).user.id > 0 AND (pr).user.login <> 'ghost', toString((pr).user.id), '') AS author_id,
    (pr).user.login AS author_login,
    (pr).user.type = 'Bot' OR endsWith((pr).user.login, '[bot]') AS author_is_bot,
    multiIf((pr).merged, 'merged', (pr).state = 'closed', 'closed', 'open') AS state,
    (pr).draft AS draft,
    assumeNotNull(time((pr).created_at)) AS created_at,
    if((pr).merged, time((pr).merged_at), NULL) AS merged_at,
    if((pr).state = 'closed', time((pr).closed_at), NULL) AS closed_at,
    -- An open pull request has one too: a commit that GitHub made to test the merge.
    if((pr).merged, (pr).merge_commit_sha, '') AS merge_commit_sha,
    (pr).head.repo.id AS head_repo_id,
    (pr).head.ref AS head_ref,
    (pr).base.ref AS base_ref,
    (pr).additions AS additions,
    (pr).deletions AS deletions,
    (pr).changed_files AS changed_files,
    (pr).html_url AS url,
    toUInt64(toUnixTimestamp64Milli(assumeNotNull(updated_at))) * 4194304
        + multiIf((pr).merged, 3, (pr).state = 'closed', 2, action = 'opened', 0, 1) * 524288
        + cityHash64(payload) % 524288 AS version
FROM ${database}.routed_github_code
WHERE event_type = 'pull_request' AND source = 'github'
    AND repo_id > 0 AND (pr).id > 0 AND time((pr).created_at) IS NOT NULL AND updated_at IS NOT NULL;
