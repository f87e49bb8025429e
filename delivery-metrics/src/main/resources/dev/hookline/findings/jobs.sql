-- The CI jobs that were flaky or starved of runners since `recent`. At most ten of each kind are listed, sorted by the
-- time that they wasted.
WITH
    intDiv(toDate(assumeNotNull(finished_at), {tz:String}) - toDate({from:DateTime64(3, 'UTC')}, {tz:String}), 7) AS week,
    finished_at >= {recent:DateTime64(3, 'UTC')} AS is_recent
SELECT
    kind, repo_id, repo_name, workflow, job, runs, flaky, queued, run,
    if(kind = 'flaky job', flaky_cost, queued_cost) AS cost,
    if(kind = 'flaky job', flaky_by_week, queued_by_week) AS weekly_values,
    ifNull(repositories.services, []) AS services
FROM
(
    SELECT
        source, repo_id, any(repo_name) AS repo_name, workflow, job,
        countIf(is_recent) AS runs,
        countIf(is_recent AND is_flaky) AS flaky,
        sumIf(ifNull(run_seconds, 0), is_recent AND is_flaky) AS flaky_cost,
        sumIf(ifNull(queued_seconds, 0), is_recent) AS queued_cost,
        countIf(is_recent AND queued_seconds IS NOT NULL) AS waits,
        quantileExactInclusiveIf(0.5)(queued_seconds, is_recent) AS queued,
        quantileExactInclusiveIf(0.5)(run_seconds, is_recent) AS run,
        sumResample(0, {weeks:UInt8}, 1)(toFloat64(is_flaky), week) AS flaky_by_week,
        quantileExactInclusiveResampleIf(0.5, 0, {weeks:UInt8}, 1)(assumeNotNull(queued_seconds), week, queued_seconds IS NOT NULL)
            AS queued_by_week
    FROM v_workflow_jobs
    WHERE org = {org:String} AND conclusion IN ('success', 'failure', 'timed_out')
        AND finished_at >= {from:DateTime64(3, 'UTC')} AND finished_at <= {now:DateTime64(3, 'UTC')}
    GROUP BY source, repo_id, workflow, job
) AS jobs
LEFT JOIN (SELECT source, repo_id, arraySort(groupArray(service)) AS services FROM v_services WHERE org = {org:String} GROUP BY ALL)
    AS repositories USING (source, repo_id)
ARRAY JOIN ['flaky job', 'starved job'] AS kind
WHERE if(kind = 'flaky job', flaky >= 5 AND flaky >= 0.05 * runs, waits >= 10 AND queued >= 300 AND queued >= run / 2)
ORDER BY cost DESC, repo_name, workflow, job
LIMIT 10 BY kind
