-- title: Run attempts
-- order: 410
-- chart: stacked
-- unit: attempts
-- about: Completed attempts, by result. A run has one attempt, and one more for each re-run. "Others" were cancelled or skipped, for example. A service has all runs of its repositories.
-- explains: runs
SELECT p.period_start AS period_start, succeeded, failed, others
FROM internal_periods(period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS p
LEFT JOIN
(
    SELECT
        toDate(dateTrunc({period:String}, finished_at, {tz:String})) AS period_start,
        countIf(conclusion = 'success') AS succeeded,
        countIf(conclusion IN ('failure', 'timed_out', 'startup_failure')) AS failed,
        count() - succeeded - failed AS others
    FROM v_workflow_runs
    WHERE org = {org:String}
        AND finished_at >= {from:DateTime64(3, 'UTC')} AND finished_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR (source, repo_id) IN (
            SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
    GROUP BY period_start
) AS r ON p.period_start = r.period_start
ORDER BY period_start
