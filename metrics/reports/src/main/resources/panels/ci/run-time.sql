-- title: Time of a run
-- order: 420
-- chart: line
-- unit: time
-- about: How long successful attempts had a running job. Without events about jobs, this time includes the wait for a runner.
-- explains: run-time
SELECT p.period_start AS period_start, median_seconds, p90_seconds
FROM internal_periods(period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS p
LEFT JOIN
(
    SELECT
        toDate(dateTrunc({period:String}, finished_at, {tz:String})) AS period_start,
        quantileExactInclusive(0.5)(run_seconds) AS median_seconds,
        quantileExactInclusive(0.9)(run_seconds) AS p90_seconds
    FROM v_workflow_runs
    WHERE org = {org:String} AND conclusion = 'success'
        AND finished_at >= {from:DateTime64(3, 'UTC')} AND finished_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR (source, repo_id) IN (
            SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
    GROUP BY period_start
) AS r ON p.period_start = r.period_start
ORDER BY period_start
