-- Jira's events: the credited person, the time, and the amounts by metric.
SELECT
    org,
    source,
    if(account.accountType = 'app' OR endsWith(account.name, '[bot]') OR account_id = 'unknown', '', account_id)
        AS person_id,
    coalesce(time_of(if(created, p.issue.fields.created, p.issue.fields.resolutiondate), 1), time_of(p.timestamp, 1))
        AS happened_ms,
    [(if(created, 'issues_created', 'issues_resolved'), toInt64(1))] AS amounts,
    received_at,
    topic_id,
    kafka_partition,
    kafka_offset
FROM
(
    WITH
        -- Cloud has an accountId, Data Center and Server a key, old servers only a name.
        (a -> arrayFirst(id -> id <> '', [a.accountId, a.key, a.name])) AS id_of
    SELECT
        *,
        event_type = 'jira:issue_created' AS created,
        p.issue.fields.creator AS creator,
        if(created AND (id_of(creator) NOT IN ('', 'unknown') OR creator.name <> '' OR creator.displayName <> ''),
            creator, p.user) AS account,
        id_of(account) AS account_id
    FROM
    (
        SELECT *, JSONExtract(body, 'Tuple(
            timestamp String,
            user Tuple(accountId String, key String, name String, displayName String, accountType String),
            issue Tuple(fields Tuple(
                creator Tuple(accountId String, key String, name String, displayName String, accountType String),
                created String, resolutiondate String)),
            changelog Tuple(items Array(Tuple(fieldId String, field String, fieldtype String, `from` String, `to` String))))') AS p
        FROM (${payloads})
        WHERE source = 'jira' AND readable AND event_type IN ('jira:issue_created', 'jira:issue_updated')
    )
    -- An update resolves the issue if it changes the resolution from nothing to something.
    WHERE created OR arrayExists(
        item -> multiIf(item.fieldId <> '', item.fieldId, item.fieldtype = 'custom', '', lower(item.field)) = 'resolution'
            AND item.`from` = '' AND item.`to` <> '',
        p.changelog.items)
)
