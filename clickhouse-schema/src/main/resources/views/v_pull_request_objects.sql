-- Pull requests as their provider last reported them. Merge requests are included.
CREATE VIEW ${database}.v_pull_request_objects
(
    org              LowCardinality(String) COMMENT 'organisation',
    source           LowCardinality(String) COMMENT 'provider, such as github',
    repo_id          UInt64 COMMENT 'id of the repository; it stays when repo_name changes',
    repo_name        String COMMENT 'newest name of the repository',
    number           UInt64 COMMENT 'number within the repository',
    id               UInt64 COMMENT 'the provider''s id, as in the entity_id of events',
    title            String COMMENT 'its newest title, as its author wrote it',
    author_id        String COMMENT 'account that opened it; empty if that was deleted',
    author_login     String COMMENT 'login of that account in the newest event; may be empty',
    author_is_bot    Bool COMMENT 'whether the provider calls that account a bot',
    state            LowCardinality(String) COMMENT 'open, merged or closed',
    draft            Bool COMMENT 'whether it is a draft',
    labels           Array(String) COMMENT 'names of its labels',
    created_at       DateTime64(3, 'UTC') COMMENT 'when it was opened',
    merged_at        Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was merged; NULL if it is not',
    closed_at        Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was merged or closed; NULL while it is open',
    head_ref         String COMMENT 'its branch',
    base_ref         String COMMENT 'branch that it goes into',
    merge_commit_sha String COMMENT 'commit that brought it into that branch; empty unless it is merged',
    additions        Nullable(UInt64) COMMENT 'lines added; NULL if unknown',
    deletions        Nullable(UInt64) COMMENT 'lines deleted; NULL if unknown',
    changed_files    Nullable(UInt64) COMMENT 'files changed; NULL if unknown',
    issue_keys       Array(String) COMMENT 'issue keys that it names, such as SHOP-12',
    url              String COMMENT 'address of its page at the provider; empty if unknown'
) AS
SELECT
    org, source, repo_id, repo_name, number, id, title, author_id, author_login, author_is_bot, state, draft,
    arrayFilter(label -> NOT has(lost, ('label', CRC32(label))), arrayDistinct(arrayConcat(stored_labels, gained_labels))) AS labels,
    created_at, merged_at, closed_at, head_ref, base_ref, merge_commit_sha, additions, deletions, changed_files, issue_keys, url
FROM
(
    SELECT * EXCEPT (labels), labels AS stored_labels, 'pull_request' AS object_type, bitShiftRight(version, 20) AS version_time
    FROM ${database}.pull_requests FINAL
) AS pull_request
LEFT JOIN ${database}.internal_seconds_with_removals AS removals USING (org, source, object_type, id, version_time)
LEFT JOIN
(
    SELECT org, source, repo_id, argMax(name, (version, name)) AS repo_name
    FROM ${database}.repositories GROUP BY org, source, repo_id
) AS repository USING (org, source, repo_id);
