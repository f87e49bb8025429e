-- title: Open bugs
-- order: 550
-- chart: table
-- about: Today's state by priority, whatever the time range. An issue is a bug if its type or a label is "bug", or is listed under issues.bugs in the catalog. Sub-tasks and archived repositories are left out.
-- explains: open-bugs
SELECT
    ifNull(priority, 'none') AS bug_priority,
    count() AS open,
    concat('explain:open-bugs:', bug_priority) AS open_link,
    countIf(due_at < now64(3)) AS overdue,
    quantileExactInclusive(0.5)(dateDiff('second', created_at, now64(3))) AS median_age_seconds,
    max(dateDiff('second', created_at, now64(3))) AS oldest_age_seconds
FROM v_issues
WHERE org = {org:String} AND resolved_at IS NULL AND is_bug AND ifNull(why_not, '') IN ('', 'holds other issues')
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
    AND ({team:String} = '' OR ({team:String} = 'no team') <> ((source, ifNull(assignee_id, '')) IN (
        SELECT a.source, a.account_id
        FROM v_accounts AS a INNER JOIN v_team_memberships AS t ON a.org = t.org AND a.person = t.person
        WHERE a.org = {org:String} AND has([t.team, 'no team'], {team:String}))))
GROUP BY bug_priority
-- Events do not say how priorities are ordered, so the common names are listed here. Others, such as P1 and P2, sort
-- alphabetically.
ORDER BY
    bug_priority = 'none',
    nullIf(indexOf(['blocker', 'highest', 'critical', 'urgent', 'high', 'major', 'medium', 'normal', 'minor', 'low', 'lowest', 'trivial'], lower(bug_priority)), 0),
    bug_priority
