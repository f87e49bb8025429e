-- title: Pull requests
-- order: 210
-- chart: line
-- unit: pull requests
-- about: Opened, merged, and closed without a merge. Pull requests of bots are left out.
-- explains: pull-requests
SELECT p.period_start AS period_start, opened, merged, closed_unmerged
FROM internal_periods(period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS p
LEFT JOIN
(
    SELECT
        toDate(dateTrunc({period:String}, change.2, {tz:String})) AS period_start,
        countIf(change.1 = 'opened') AS opened,
        countIf(change.1 = 'merged') AS merged,
        countIf(change.1 = 'closed') AS closed_unmerged
    FROM v_pull_requests
    ARRAY JOIN [('opened', created_at), (toString(state), assumeNotNull(closed_at))] AS change
    WHERE org = {org:String} AND author_kind <> 'bot'
        AND change.2 >= {from:DateTime64(3, 'UTC')} AND change.2 < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR has(services, {service:String}))
        AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
    GROUP BY period_start
) AS r ON p.period_start = r.period_start
ORDER BY period_start
