-- title: Issues
-- order: 510
-- chart: line
-- unit: issues
-- about: Issues that were created and resolved. They come from GitHub, GitLab, Gitea and Jira. A team has the issues that are assigned to its current or former members. A service has the issues of its repositories and its Jira project.
-- explains: issues
SELECT p.period_start AS period_start, created, resolved
FROM internal_periods(period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS p
LEFT JOIN
(
    SELECT
        toDate(dateTrunc({period:String}, transition_at, {tz:String})) AS period_start,
        countIf(transition = 'created') AS created,
        countIf(transition = 'resolved') AS resolved
    FROM v_issues
    ARRAY JOIN ['created', 'resolved'] AS transition, [created_at, assumeNotNull(resolved_at)] AS transition_at
    WHERE org = {org:String}
        AND transition_at >= {from:DateTime64(3, 'UTC')} AND transition_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR (source, repo_id) IN (
            SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
        AND ({team:String} = '' OR ({team:String} = 'no team') <> ((source, ifNull(assignee_id, '')) IN (
            SELECT a.source, a.account_id
            FROM v_accounts AS a INNER JOIN v_team_memberships AS t ON a.org = t.org AND a.person = t.person
            WHERE a.org = {org:String} AND has([t.team, 'no team'], {team:String}))))
    GROUP BY period_start
) AS i ON p.period_start = i.period_start
ORDER BY period_start
