-- title: Issues by type
-- order: 540
-- chart: table
-- about: Resolved issues by type, and how long they took. The table also shows how many had been reopened.
-- explains: issue-lead-time
SELECT
    ifNull(type, 'none') AS issue_type,
    count() AS resolved,
    quantileExactInclusive(0.5)(lead_seconds) AS median_seconds,
    countIf(reopen_count > 0) / resolved AS reopened_share
FROM v_issues
WHERE org = {org:String}
    AND resolved_at >= {from:DateTime64(3, 'UTC')} AND resolved_at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
    AND ({team:String} = '' OR ({team:String} = 'no team') <> ((source, ifNull(assignee_id, '')) IN (
        SELECT a.source, a.account_id
        FROM v_accounts AS a INNER JOIN v_team_memberships AS t ON a.org = t.org AND a.person = t.person
        WHERE a.org = {org:String} AND has([t.team, 'no team'], {team:String}))))
GROUP BY issue_type
ORDER BY resolved DESC, issue_type
LIMIT 50
