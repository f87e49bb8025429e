-- Changes of the status and of the resolution of issues.
CREATE TABLE IF NOT EXISTS ${database}.issue_transitions
(
    org         LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source      LowCardinality(String) COMMENT 'provider, such as github or jira',
    issue_id    UInt64 COMMENT 'issue',
    at          DateTime64(3, 'UTC') COMMENT 'when it changed',
    field       LowCardinality(String) COMMENT 'status or resolution',
    from_id     String COMMENT 'value before; Jira: its id',
    to_id       String COMMENT 'value after; Jira: its id',
    from_name   String COMMENT 'name of the value before',
    to_name     String COMMENT 'name of the value after',
    to_category LowCardinality(String) COMMENT 'category of the issue afterwards: new, indeterminate (in progress) or done',
    version     UInt64 COMMENT 'the row with the highest version wins'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, issue_id, at, field, from_id, to_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_issue_transitions TO ${database}.issue_transitions AS
SELECT
    org,
    source,
    -- such as issue:1234
    toUInt64OrZero(substring(entity_id, 7)) AS issue_id,
    payload_time AS at,
    'status' AS field,
    if(action = 'closed', 'open', 'closed') AS from_id,
    if(action = 'closed', 'closed', 'open') AS to_id,
    from_id AS from_name,
    to_id AS to_name,
    if(action = 'closed', 'done', 'new') AS to_category,
    toUInt64(0) AS version
FROM ${database}.normalized_events
WHERE (source, event_type) IN (('github', 'issues'), ('gitlab', 'issue'), ('gitlab', 'work_item'))
    AND action IN ('closed', 'reopened') AND issue_id > 0;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_issue_transitions_jira TO ${database}.issue_transitions AS
WITH
    text -> if(match(text, '^(19[7-9]|20[0-9])[0-9]-'), parseDateTime64BestEffortOrNull(text, 3, 'UTC'), NULL) AS time,
    JSONExtract(ifNull(payload, ''), 'Tuple(
        issue Tuple(id String, fields Tuple(updated String, status Tuple(statusCategory Tuple(key String)))),
        changelog Tuple(items Array(Tuple(
            field String, `from` String, `to` String, fromString String, toString String))))') AS body,
    arrayJoin((body).changelog.items) AS item,
    time((body).issue.fields.updated) AS updated_at
SELECT
    org,
    source,
    toUInt64OrZero((body).issue.id) AS issue_id,
    assumeNotNull(updated_at) AS at,
    lower((item).field) AS field,
    (item).from AS from_id,
    (item).to AS to_id,
    (item).fromString AS from_name,
    (item).toString AS to_name,
    (body).issue.fields.status.statusCategory.key AS to_category,
    cityHash64(payload) AS version
FROM ${database}.routed_jira
WHERE source = 'jira' AND startsWith(event_type, 'jira:issue_')
    AND field IN ('status', 'resolution') AND issue_id > 0 AND updated_at IS NOT NULL;
