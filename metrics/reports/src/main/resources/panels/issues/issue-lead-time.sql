-- title: Lead time of issues
-- order: 520
-- chart: line
-- unit: time
-- about: From an issue's creation to its last resolution. Open issues do not count.
-- explains: issue-lead-time
SELECT p.period_start AS period_start, median_seconds, p80_seconds
FROM internal_periods(period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS p
LEFT JOIN
(
    SELECT
        toDate(dateTrunc({period:String}, resolved_at, {tz:String})) AS period_start,
        quantileExactInclusive(0.5)(lead_seconds) AS median_seconds,
        quantileExactInclusive(0.8)(lead_seconds) AS p80_seconds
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
    GROUP BY period_start
) AS i ON p.period_start = i.period_start
ORDER BY period_start
