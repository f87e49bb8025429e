-- rule: incident
-- to: team
-- expire: 1d
-- text: Incident {issue_key} was {cause}: {title} {url}
SELECT
    concat(source, '/', entity_id) AS subject,
    arrayJoin(['opened', 'resolved']) AS cause,
    cause = 'resolved' AS resolves,
    if(resolves, resolved_at, opened_at) AS at,
    issue_key,
    title,
    url
FROM v_incidents
WHERE org = {org:String} AND at IS NOT NULL
