-- Reviews of pull requests, and comments on them.
CREATE TABLE IF NOT EXISTS ${database}.reviews
(
    org          LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source       LowCardinality(String) COMMENT 'provider, such as github',
    repo_id      UInt64 COMMENT 'repository',
    number       UInt64 COMMENT 'number of the pull request',
    kind         LowCardinality(String) COMMENT 'review, review_comment (on the code) or comment',
    id           UInt64 COMMENT 'the provider''s id of the review or comment',
    submitted_at DateTime64(3, 'UTC') COMMENT 'when it was submitted',
    reviewer_id  String COMMENT 'account that wrote it; empty if it was deleted',
    is_by_author Bool COMMENT 'whether that account opened the pull request',
    state        LowCardinality(String) COMMENT 'approved, changes_requested, commented or dismissed',
    deleted      Bool COMMENT 'whether it was deleted',
    version      UInt64 COMMENT 'the row with the highest version wins'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, kind, id, repo_id, number)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_reviews TO ${database}.reviews AS
WITH
    text -> if(match(text, '^(19[7-9]|20[0-9])[0-9]-'), parseDateTime64BestEffortOrNull(text, 3, 'UTC'), NULL) AS time,
    JSONExtract(ifNull(payload, ''), 'Tuple(
        pull_request Tuple(number UInt64, updated_at String, user Tuple(id UInt64)),
        issue Tuple(number UInt64, pull_request Tuple(url String), user Tuple(id UInt64)),
        review Tuple(id UInt64, state String, submitted_at String, user Tuple(id UInt64)),
        comment Tuple(id UInt64, created_at String, updated_at String, user Tuple(id UInt64)))') AS body,
    event_type = 'pull_request_review' AS is_review,
    time(if(is_review, (body).review.submitted_at, (body).comment.created_at)) AS written_at,
    -- A review has no time of its last change.
    time(if(is_review, (body).pull_request.updated_at, (body).comment.updated_at)) AS updated_at,
    if(is_review, (body).review.user.id, (body).comment.user.id) AS user_id
SELECT
    org,
    source,
    repo_id,
    if(event_type = 'issue_comment', (body).issue.number, (body).pull_request.number) AS number,
    multiIf(is_review, 'review', event_type = 'issue_comment', 'comment', 'review_comment') AS kind,
    if(is_review, (body).review.id, (body).comment.id) AS id,
    assumeNotNull(written_at) AS submitted_at,
    if(user_id > 0, toString(user_id), '') AS reviewer_id,
    user_id = if(event_type = 'issue_comment', (body).issue.user.id, (body).pull_request.user.id) AS is_by_author,
    if(is_review, lower((body).review.state), 'commented') AS state,
    action = 'deleted' AS deleted,
    toUInt64(toUnixTimestamp64Milli(assumeNotNull(updated_at))) * 4194304
        + multiIf(action IN ('deleted', 'dismissed'), 2, action = 'edited', 1, 0) * 524288
        + cityHash64(payload) % 524288 AS version
FROM ${database}.routed_github_code
WHERE event_type IN ('pull_request_review', 'pull_request_review_comment', 'issue_comment') AND source = 'github'
    -- Issues have comments as well.
    AND (event_type <> 'issue_comment' OR (body).issue.pull_request.url <> '')
    AND repo_id > 0 AND number > 0 AND id > 0 AND written_at IS NOT NULL AND updated_at IS NOT NULL;
