-- Issues as their provider last reported them. Deleted issues are left out.
CREATE VIEW ${database}.v_issue_objects
(
    org          LowCardinality(String) COMMENT 'organisation',
    source       LowCardinality(String) COMMENT 'provider, such as github or jira',
    repo_id      UInt64 COMMENT 'GitHub: id of the repository; Jira: id of the project',
    project      String COMMENT 'GitHub: newest name of the repository; Jira: project key',
    issue_key    String COMMENT 'such as #12 or SHOP-12',
    id           UInt64 COMMENT 'the provider''s id, as in the entity_id of events',
    title        String COMMENT 'its newest title, as its author wrote it',
    type         LowCardinality(String) COMMENT 'such as Bug; may be empty',
    priority     LowCardinality(String) COMMENT 'such as High; may be empty',
    status       String COMMENT 'GitHub: open or closed; Jira: name of the status',
    category     LowCardinality(String) COMMENT 'new, indeterminate (in progress) or done; anything else is unknown',
    close_reason LowCardinality(String) COMMENT 'completed, not_planned or duplicate; empty if it has no resolution',
    labels       Array(String) COMMENT 'its labels, as the provider spells them',
    assignee_id  String COMMENT 'account that it is assigned to; may be empty',
    parent_key   String COMMENT 'its epic, or the issue that it is a part of; may be empty',
    created_at   DateTime64(3, 'UTC') COMMENT 'when it was created',
    due_at       Nullable(DateTime64(3, 'UTC')) COMMENT 'when it or its milestone is due; NULL if it has no date',
    resolved_at  Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was resolved last; NULL if the provider does not say',
    url          String COMMENT 'address of its page at the provider; empty if unknown'
) AS
SELECT
    org, source, repo_id, project, issue_key, id, title, toLowCardinality(if(has(lost, ('type', 0)), '', stored_type)) AS type,
    priority, status, category, close_reason,
    arrayFilter(label -> NOT has(lost, ('label', CRC32(label))), arrayDistinct(arrayConcat(stored_labels, gained_labels))) AS labels,
    if(stored_assignee = '' OR has(lost, ('assignee', CRC32(stored_assignee))), new_assignee, stored_assignee) AS assignee_id,
    parent_key, created_at, if(has(lost, ('milestone', 0)), NULL, stored_due_at) AS due_at, resolved_at, url
FROM
(
    SELECT
        * EXCEPT (type, labels, assignee_id, due_at), type AS stored_type, labels AS stored_labels, assignee_id AS stored_assignee,
        due_at AS stored_due_at, 'issue' AS object_type, bitShiftRight(version, 20) AS version_time
    FROM ${database}.issues FINAL
) AS issue
LEFT JOIN ${database}.internal_seconds_with_removals AS removals USING (org, source, object_type, id, version_time)
LEFT JOIN
(
    SELECT org, source, repo_id, argMax(name, (version, name)) AS project
    FROM ${database}.repositories GROUP BY org, source, repo_id
) AS repository USING (org, source, repo_id)
WHERE NOT deleted;
