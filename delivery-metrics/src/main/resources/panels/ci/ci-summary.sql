-- title: CI at a glance
-- order: 400
-- chart: value
-- about: A commit's runs from pushes, pull requests and merge queues. Scheduled runs, manual runs and Dependabot's searches for updates are only in the table of workflows. A commit fails if the last attempt of one of its runs failed. A newer run of the same workflow and event replaces an older one. The success rate leaves out the other commits with a cancelled or unfinished run. GitHub also reports a hung run as cancelled. Both times are the longest among a commit's runs. The queue time is the wait for a runner while no job ran. Without events about jobs, both times are unknown, unless the provider reports them. 'hookline import --jobs' fetches the jobs. A service has all commits of its repositories. Each number is compared with the previous period, and a difference may be chance. A faded bar is a period that has not ended.
WITH checked_at AS at, countIf(conclusion = 'cancelled') AS cancelled, countIf(conclusion = 'success' AND reruns > 0) AS rerun,
    countIf(conclusion = 'success' AND run_seconds IS NULL) AS untimed,
    if(conclusion = 'unfinished', NULL, queued_seconds) AS wait_seconds,
    (at < {from:DateTime64(3, 'UTC')}) + (at < {before:DateTime64(3, 'UTC')}) AS age,
    toDate(dateTrunc({period:String}, greatest(at, {from:DateTime64(3, 'UTC')}), {tz:String})) AS first_day
SELECT
    -- The span 'earlier' only shows that there is data from before the previous period. Its numbers are incomplete.
    if(grouping(first_day) = 0, 'period', ['total', 'before', 'earlier'][age + 1]) AS span,
    multiIf(span = 'period', first_day, age = 0, toDate({from:DateTime64(3, 'UTC')}, {tz:String}), age = 1, toDate({before:DateTime64(3, 'UTC')}, {tz:String}), NULL) AS period_start,
    ('Checked commits', 'checked-commits', '', countIf(conclusion <> 'skipped')) AS commits,
    ('Success rate', 'success-rate', 'commit', avgOrNull(succeeded), count(succeeded),
        if(rerun > 0, concat(', ', toString(rerun), ' after a re-run'), '')
            || if(cancelled > 0, concat('; ', toString(cancelled), ' more cancelled'), '')) AS success_share,
    ('Time of the checks', 'run-time', 'successful commit',
        quantileExactInclusiveIf(0.5)(run_seconds, conclusion = 'success'), countIf(conclusion = 'success') - untimed,
        if(untimed > 0, concat('; ', toString(untimed), ' more whose jobs are not known'), '')) AS median_run_seconds,
    ('Queue time', 'queue-time', 'commit', quantileExactInclusive(0.5)(wait_seconds), count(wait_seconds)) AS median_queue_seconds
FROM v_commit_checks
WHERE org = {org:String} AND at < {to:DateTime64(3, 'UTC')}
    -- Limit the commits so that the view does not group the whole history. The oldest commits are included to show whether
    -- there is data from before the previous period.
    AND head_sha IN (
        SELECT head_sha FROM v_workflow_runs
        WHERE org = {org:String} AND started_at >= {before:DateTime64(3, 'UTC')} AND started_at < {to:DateTime64(3, 'UTC')}
        UNION ALL
        SELECT argMin(head_sha, started_at) FROM v_workflow_runs WHERE org = {org:String} GROUP BY repo_id, event)
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
GROUP BY GROUPING SETS ((age), (age, first_day))
HAVING age = 0 OR span <> 'period'
ORDER BY age, span DESC, period_start
