-- title: Issues at a glance
-- order: 500
-- chart: value
-- about: The lead time runs from creation to the last resolution. All numbers leave out epics, sub-tasks, duplicates and dropped work. The cycle time is the time in progress, which only Jira reports. Each number is compared with the previous period. A team has the issues that are assigned to its current or former members. A service has the issues of its repositories and its Jira project. A difference between two periods may be chance. A faded bar is a period that has not ended.
WITH
    (at < {from:DateTime64(3, 'UTC')}) + (at < {before:DateTime64(3, 'UTC')}) AS age,
    toDate(dateTrunc({period:String}, greatest(at, {from:DateTime64(3, 'UTC')}), {tz:String})) AS first_day
SELECT
    -- The span 'earlier' only shows that there is data from before the previous period. Its numbers are incomplete.
    if(grouping(first_day) = 0, 'period', ['total', 'before', 'earlier'][age + 1]) AS span,
    multiIf(span = 'period', first_day, age = 0, toDate({from:DateTime64(3, 'UTC')}, {tz:String}), age = 1, toDate({before:DateTime64(3, 'UTC')}, {tz:String}), NULL) AS period_start,
    ('Created issues', 'issues:created', '', countIf(NOT is_resolution)) AS created,
    ('Resolved issues', 'issues:resolved', '', countIf(is_resolution)) AS resolved,
    ('Lead time of issues', 'issue-lead-time', 'issue',
        quantileExactInclusiveIf(0.5)(lead_seconds, is_resolution), countIf(is_resolution AND lead_seconds IS NOT NULL)) AS median_seconds,
    ('Cycle time of issues', 'issue-cycle-time', 'issue',
        quantileExactInclusiveIf(0.5)(cycle_seconds, is_resolution), countIf(is_resolution AND cycle_seconds IS NOT NULL)) AS cycle_median_seconds,
    ('Reopened at least once', '', 'resolved issue',
        avgOrNullIf(reopen_count > 0, is_resolution), countIf(is_resolution)) AS reopened_share
FROM v_issues
ARRAY JOIN [resolved_at, created_at] AS at, [true, false] AS is_resolution
WHERE org = {org:String} AND at < {to:DateTime64(3, 'UTC')}
    AND is_work
    -- Rows from before the previous period signal that this period has complete data. They are kept only if a transition was
    -- seen back then, because an old issue's own dates do not prove that.
    AND (at >= {before:DateTime64(3, 'UTC')} OR source IN (
        SELECT source FROM v_issue_transitions AS moves WHERE org = {org:String} AND moves.at < {before:DateTime64(3, 'UTC')}))
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
    AND ({team:String} = '' OR ({team:String} = 'no team') <> ((source, ifNull(assignee_id, '')) IN (
        SELECT a.source, a.account_id
        FROM v_accounts AS a INNER JOIN v_team_memberships AS t ON a.org = t.org AND a.person = t.person
        WHERE a.org = {org:String} AND has([t.team, 'no team'], {team:String}))))
GROUP BY GROUPING SETS ((age), (age, first_day))
HAVING age = 0 OR span <> 'period'
ORDER BY age, span DESC, period_start
