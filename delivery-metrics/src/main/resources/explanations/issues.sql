-- title: Issues
-- unit: number
-- total: sum
-- about: Issues of GitHub, GitLab, Gitea and Jira that were created or resolved. Epics, sub-tasks, duplicates and dropped work do not count.
SELECT
    if({series:String} = 'resolved', resolved_at, created_at) AS at,
    issue_key AS object,
    title,
    toNullable(toFloat64(1)) AS value,
    is_work AS counted,
    if(counted, '', ifNull(i.why_not, '')) AS why_not,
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
