-- rule: incident
-- to: team
-- expire: 1d
-- text: Incident {issue_key} was {change}: {title} {url}
WITH arrayJoin([('opened', opened_at), ('reopened', reopened_at), ('resolved', resolved_at)]) AS step
SELECT
    concat(source, '/', entity_id) AS subject,
    step.1 AS change,
    step.2 AS at,
    concat(change, ' at ', toString(toUnixTimestamp(at))) AS cause,
    change = 'resolved' AS resolves,
    issue_key,
    title,
    url
FROM v_incidents
LEFT JOIN
(
    SELECT source, entity_id, max(toNullable(payload_time)) AS reopened_at
    FROM v_events
    WHERE org = {org:String} AND payload_time >= now() - INTERVAL 30 DAY
        AND (event_type = 'incident.reopened' OR (event_type IN ('issues', 'issue', 'work_item') AND action = 'reopened'))
    GROUP BY source, entity_id
) AS reopenings USING (source, entity_id)
WHERE org = {org:String} AND at IS NOT NULL AND (change <> 'reopened' OR resolved_at IS NULL)
    AND ifNull(why_not, '') NOT IN ('not production', 'ignored alert', 'same outage')
