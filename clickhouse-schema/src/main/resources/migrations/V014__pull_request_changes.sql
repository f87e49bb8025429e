-- When pull requests were opened, became ready for review, and so on. The pull request itself has no such times.
CREATE TABLE IF NOT EXISTS ${database}.pull_request_changes
(
    org             LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source          LowCardinality(String) COMMENT 'provider, such as github',
    pull_request_id UInt64 COMMENT 'the provider''s id of the pull request',
    at              DateTime64(3, 'UTC') COMMENT 'when it happened',
    action          LowCardinality(String) COMMENT 'opened, ready_for_review, converted_to_draft, closed or reopened',
    version         UInt64 COMMENT 'always 0: all copies are equal'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, pull_request_id, at, action)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_pull_request_changes TO ${database}.pull_request_changes AS
SELECT
    org,
    source,
    -- such as pull_request:1234
    toUInt64OrZero(substring(entity_id, 14)) AS pull_request_id,
    payload_time AS at,
    action,
    toUInt64(0) AS version
FROM ${database}.normalized_events
WHERE (source, event_type) IN (('github', 'pull_request'), ('gitlab', 'merge_request'))
    AND action IN ('opened', 'ready_for_review', 'converted_to_draft', 'closed', 'reopened') AND pull_request_id > 0;
