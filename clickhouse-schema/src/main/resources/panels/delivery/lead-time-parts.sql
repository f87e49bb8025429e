-- title: Where changes wait
-- order: 130
-- chart: stacked
-- unit: time
-- about: The average lead time: writing the change, waiting for a review, the review, waiting for the deployment.
-- explains: lead-time-parts
SELECT p.period_start AS period_start, coding_seconds, pickup_seconds, review_seconds, deploy_seconds
FROM v_periods(period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS p
LEFT JOIN
(
    SELECT
        toDate(dateTrunc({period:String}, deployed_at, {tz:String})) AS period_start,
        avg(r.coding_seconds) AS coding_seconds,
        avg(r.pickup_seconds) AS pickup_seconds,
        avg(r.review_seconds) AS review_seconds,
        avg(r.deploy_seconds) AS deploy_seconds
    FROM v_pull_requests AS r
    WHERE org = {org:String} AND counted
        AND deployed_at >= {from:DateTime64(3, 'UTC')} AND deployed_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({team:String} = '' OR has(teams, {team:String}))
    GROUP BY period_start
) AS r ON p.period_start = r.period_start
ORDER BY period_start
