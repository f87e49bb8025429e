-- Issues of GitHub, GitLab and Jira.
CREATE TABLE IF NOT EXISTS ${database}.issues
(
    org               LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source            LowCardinality(String) COMMENT 'provider, such as github or jira',
    id                UInt64 COMMENT 'the provider''s id',
    repo_id           UInt64 COMMENT 'GitHub: repository id; Jira: project id',
    issue_key         String COMMENT 'such as #12 (GitHub) or SHOP-12 (Jira)',
    title             String COMMENT 'title',
    type              LowCardinality(String) COMMENT 'such as Bug; empty if it has none',
    priority          LowCardinality(String) COMMENT 'such as High; empty if it has none',
    status            String COMMENT 'GitHub: open or closed; Jira: name of the status',
    category          LowCardinality(String) COMMENT 'new, indeterminate (in progress) or done',
    labels            Array(LowCardinality(String)) COMMENT 'labels',
    assignee_id       String COMMENT 'account that it is assigned to; empty if there is none',
    created_at        DateTime64(3, 'UTC') COMMENT 'when it was created',
    due_at            Nullable(DateTime64(3, 'UTC')) COMMENT 'when it is due; GitHub: its milestone',
    resolved_at       Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was resolved last; NULL while it is open, or if Jira gives no resolution date',
    named_deployment  UInt64 COMMENT 'deployment that its text names, as deployment: 123; 0 if there is none',
    deleted           Bool COMMENT 'whether it was deleted or moved away',
    url               String COMMENT 'its page',
    version           UInt64 COMMENT 'the row with the highest version wins'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_issues_github TO ${database}.issues AS
WITH
    text -> if(match(text, '^(19[7-9]|20[0-9])[0-9]-'), parseDateTime64BestEffortOrNull(text, 3, 'UTC'), NULL) AS time,
    JSONExtract(ifNull(payload, ''), 'Tuple(
        issue Tuple(
            id UInt64, number UInt64, title String, body String, state String, html_url String,
            created_at String, updated_at String, closed_at String,
            type Tuple(name String), labels Array(Tuple(name String)), assignee Tuple(id UInt64),
            milestone Tuple(due_on String), pull_request Tuple(url String)))') AS body,
    (body).issue AS issue,
    (issue).state = 'closed' AS closed,
    time((issue).updated_at) AS updated_at
SELECT
    org,
    source,
    (issue).id AS id,
    repo_id,
    concat('#', toString((issue).number)) AS issue_key,
    leftUTF8((issue).title, 300) AS title,
    (issue).type.name AS type,
    '' AS priority,
    (issue).state AS status,
    if(closed, 'done', 'new') AS category,
    (issue).labels.name AS labels,
    if((issue).assignee.id > 0, toString((issue).assignee.id), '') AS assignee_id,
    assumeNotNull(time((issue).created_at)) AS created_at,
    time((issue).milestone.due_on) AS due_at,
    if(closed, time((issue).closed_at), NULL) AS resolved_at,
    toUInt64OrZero(extract((issue).body, '(?i)\\bdeployment: ?(\\d+)')) AS named_deployment,
    action IN ('deleted', 'transferred') AS deleted,
    (issue).html_url AS url,
    toUInt64(toUnixTimestamp64Milli(assumeNotNull(updated_at))) * 4194304
        + multiIf(deleted, 3, closed, 2, action = 'opened', 0, 1) * 524288
        + cityHash64(payload) % 524288 AS version
FROM ${database}.routed_github_planning
WHERE event_type = 'issues' AND source = 'github' AND (issue).pull_request.url = ''
    AND id > 0 AND time((issue).created_at) IS NOT NULL AND updated_at IS NOT NULL;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_issues_jira TO ${database}.issues AS
WITH
    text -> if(match(text, '^(19[7-9]|20[0-9])[0-9]-'), parseDateTime64BestEffortOrNull(text, 3, 'UTC'), NULL) AS time,
    JSONExtract(ifNull(payload, ''), 'Tuple(
        issue Tuple(
            id String, key String, self String,
            fields Tuple(
                summary String, description String, created String, updated String, duedate String,
                resolutiondate String, issuetype Tuple(name String),
                priority Tuple(name String), status Tuple(name String, statusCategory Tuple(key String)),
                assignee Tuple(accountId String, key String, name String), labels Array(String))),
        changelog Tuple(id String))') AS body,
    (body).issue.fields AS fields,
    (fields).status.statusCategory.key = 'done' AS done,
    time((fields).updated) AS updated_at
SELECT
    org,
    source,
    toUInt64OrZero((body).issue.id) AS id,
    repo_id,
    (body).issue.key AS issue_key,
    leftUTF8((fields).summary, 300) AS title,
    (fields).issuetype.name AS type,
    (fields).priority.name AS priority,
    (fields).status.name AS status,
    (fields).status.statusCategory.key AS category,
    (fields).labels AS labels,
    multiIf(
        (fields).assignee.accountId <> '', (fields).assignee.accountId,
        (fields).assignee.key <> '', (fields).assignee.key,
        (fields).assignee.name) AS assignee_id,
    assumeNotNull(time((fields).created)) AS created_at,
    time((fields).duedate) AS due_at,
    time((fields).resolutiondate) AS resolved_at,
    toUInt64OrZero(extract((fields).description, '(?i)\\bdeployment: ?(\\d+)')) AS named_deployment,
    event_type = 'jira:issue_deleted' AS deleted,
    concat(extract((body).issue.self, '^(https?://.+?)/rest/'), '/browse/', issue_key) AS url,
    toUInt64(toUnixTimestamp64Milli(assumeNotNull(updated_at))) * 4194304
        + multiIf(deleted, 3, done, 2, event_type = 'jira:issue_created', 0, 1) * 524288
        -- Of two changes at the same time, the later one has the higher id.
        + toUInt64OrZero((body).changelog.id) % 4096 * 128 + cityHash64(payload) % 128 AS version
FROM ${database}.routed_jira
WHERE source = 'jira' AND startsWith(event_type, 'jira:issue_')
    AND id > 0 AND time((fields).created) IS NOT NULL AND updated_at IS NOT NULL;
