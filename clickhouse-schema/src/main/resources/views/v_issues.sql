-- Issues of GitHub, GitLab and Jira.
CREATE MATERIALIZED VIEW ${database}.v_issues
REFRESH EVERY 30 SECOND DEPENDS ON ${database}.v_issue_transitions
(
    org          LowCardinality(String) COMMENT 'organisation',
    source       LowCardinality(String) COMMENT 'provider, such as github or jira',
    issue_key    String COMMENT 'such as acme/shop#12 or SHOP-12',
    id           UInt64 COMMENT 'the provider''s id, as in the entity_id of events',
    repo_id      UInt64 COMMENT 'GitHub: repository; Jira: project',
    project      String COMMENT 'GitHub: newest name of the repository; Jira: project key',
    title        String COMMENT 'title',
    type         LowCardinality(Nullable(String)) COMMENT 'such as Bug; NULL if it has none',
    priority     LowCardinality(Nullable(String)) COMMENT 'such as High; NULL if it has none',
    status       String COMMENT 'GitHub: open or closed; Jira: name of the status',
    category     LowCardinality(String) COMMENT 'new, indeterminate (in progress) or done',
    labels       Array(LowCardinality(String)) COMMENT 'labels',
    created_at   DateTime64(3, 'UTC') COMMENT 'when it was created',
    due_at       Nullable(DateTime64(3, 'UTC')) COMMENT 'when it is due; GitHub: its milestone',
    resolved_at  Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was resolved last; NULL while it is open',
    reopened     UInt64 COMMENT 'how often it was reopened',
    lead_seconds Nullable(Int64) COMMENT 'from its creation to its last resolution',
    assignee_id  Nullable(String) COMMENT 'account that it is assigned to; NULL if there is none',
    named_deployment Nullable(String) COMMENT 'deployment that its text names, as deployment: 123',
    url          String COMMENT 'its page'
)
ENGINE = MergeTree ORDER BY (org, created_at, id) EMPTY AS
SELECT
    org, source, concat(if(source <> 'jira', project, ''), issue.issue_key) AS issue_key, id, repo_id, project, title,
    nullIf(issue.type, '') AS type, nullIf(issue.priority, '') AS priority, status, category, labels, created_at, due_at,
    -- Where Jira gives no resolution date, the last change of the status to a finished one counts.
    coalesce(issue.resolved_at, if(category = 'done', done_at, NULL)) AS resolved_at,
    reopened,
    dateDiff('second', created_at, resolved_at) AS lead_seconds,
    nullIf(issue.assignee_id, '') AS assignee_id, nullIf(issue.named_deployment, '') AS named_deployment, url
FROM (SELECT * FROM ${database}.issues FINAL WHERE NOT deleted) AS issue
LEFT JOIN
(
    SELECT org, source, repo_id, name AS project FROM ${database}.repositories FINAL
) AS repository USING (org, source, repo_id)
LEFT JOIN
(
    SELECT org, source, id,
        -- Old servers name no categories, but they take the resolution back.
        greatest(
            countIf(from_category = 'done' AND to_category <> 'done'),
            countIf(field = 'resolution' AND from_id IS NOT NULL AND to_id IS NULL)) AS reopened,
        maxIf(toNullable(at), to_category = 'done' AND ifNull(from_category <> 'done', true)) AS done_at
    FROM ${database}.v_issue_transitions GROUP BY org, source, id
) AS history USING (org, source, id);
