-- title: CI at a glance
-- order: 400
-- chart: value
-- about: A run has one attempt, and one more for each re-run. Only completed attempts count, and each number is compared with the previous period. The success rate leaves out attempts that were cancelled or skipped. The queue time is the wait for a runner while no job ran. Without events about jobs, the time of a run includes that wait. A service has all runs of its repositories. A difference between two periods may be chance. A faded bar is a period that has not ended.
WITH finished_at AS at, ifNull(conclusion, '') IN ('success', 'failure', 'timed_out', 'startup_failure') AS is_decided
SELECT
    (at < {from:DateTime64(3, 'UTC')}) + (at < {before:DateTime64(3, 'UTC')}) AS age,
    toDate(dateTrunc({period:String}, greatest(at, {from:DateTime64(3, 'UTC')}), {tz:String})) AS period_start,
    ('Run attempts', 'runs', 'completed, with re-runs', count()) AS runs,
    ('Success rate', 'success-rate', 'attempt',
        avgOrNullIf(conclusion = 'success', is_decided), countIf(is_decided)) AS success_share,
    ('Time of a run', 'run-time', 'successful attempt',
        quantileExactInclusiveIf(0.5)(run_seconds, conclusion = 'success'), countIf(conclusion = 'success')) AS median_run_seconds,
    ('Queue time', 'queue-time', 'attempt',
        quantileExactInclusive(0.5)(queued_seconds), count(queued_seconds)) AS median_queue_seconds
FROM v_workflow_runs
WHERE org = {org:String} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
GROUP BY GROUPING SETS ((age), (age, period_start))
