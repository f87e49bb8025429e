-- title: Open bugs
-- unit: seconds
-- total: median
-- value: age
-- about: The age of the bugs that are open now. A bug has the type or label bug, or another one that the catalog lists in issues.bugs.
SELECT
    created_at AS at,
    issue_key AS object,
    title,
    toNullable(toFloat64(dateDiff('second', created_at, now64(3)))) AS value,
    ifNull(v_issues.why_not, '') IN ('', 'holds other issues') AS counted,
    if(counted, '', assumeNotNull(v_issues.why_not)) AS why_not,
    concat('issue:', issue_key) AS link,
    url,
    concat('issue:', toString(id)) AS entity_id
FROM v_issues
WHERE org = {org:String} AND resolved_at IS NULL AND is_bug
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
    AND ({team:String} = '' OR ({team:String} = 'no team') <> ((source, ifNull(assignee_id, '')) IN (
        SELECT a.source, a.account_id
        FROM v_accounts AS a INNER JOIN v_team_memberships AS t ON a.org = t.org AND a.person = t.person
        WHERE a.org = {org:String} AND has([t.team, 'no team'], {team:String}))))
    AND ({series:String} = '' OR ifNull(priority, 'none') = {series:String})
