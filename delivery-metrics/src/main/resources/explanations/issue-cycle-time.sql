-- title: Cycle time of issues
-- unit: seconds
-- total: median
-- about: The total time that an issue was in progress, until its last resolution.
SELECT
    ifNull(resolved_at, created_at) AS at,
    issue_key AS object,
    title,
    toFloat64(cycle_seconds) AS value,
    cycle_seconds IS NOT NULL AS counted,
    if(counted, '', ifNull(i.why_not, if(resolved_at IS NULL, 'not resolved yet', 'time in progress unknown'))) AS why_not,
    concat('issue:', issue_key) AS link,
    url,
    concat('issue:', toString(id)) AS entity_id
FROM v_issues AS i
WHERE org = {org:String}
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
    AND ({team:String} = '' OR ({team:String} = 'no team') <> ((source, ifNull(assignee_id, '')) IN (
        SELECT a.source, a.account_id
        FROM v_accounts AS a INNER JOIN v_team_memberships AS t ON a.org = t.org AND a.person = t.person
        WHERE a.org = {org:String} AND has([t.team, 'no team'], {team:String}))))
