-- title: Jobs
-- order: 450
-- chart: table
-- about: The flakiest jobs come first, then the slowest. The list has the flakiest, the longest-waiting and the slowest jobs. A failure is flaky if the job then passed on the same commit. The queue time is the wait for a runner. The other times are those of successful attempts. Attempts that were cancelled or skipped are left out. A job links to the run that shows its worst measure: the last flaky failure, the longest wait or the slowest run.
SELECT job, workflow, repository, attempts, flaky_failures, flaky_failures / attempts AS flaky_attempts_share,
    median_queue_time_seconds, times[1] AS median_time_seconds, times[2] AS p90_seconds, argMax(urls.url, version) AS url, all_rows
FROM internal_job_urls AS urls
JOIN
(
    -- Rank the jobs by flakiness, queue time and duration, and use each job's best rank, so that the list has the worst jobs
    -- by all three.
    WITH [
        if(flaky_failures > 0, row_number() OVER (ORDER BY flaky_failures DESC, repository, workflow, job), all_rows + 1),
        if(median_queue_time_seconds > 0, row_number() OVER (ORDER BY median_queue_time_seconds DESC, repository, workflow, job), all_rows + 1),
        row_number() OVER (ORDER BY times[1] DESC, repository, workflow, job)] AS ranks
    SELECT *, count() OVER () AS all_rows, arrayMin(ranks) AS top_rank, indexOf(ranks, top_rank) AS measure,
        job_ids[measure] AS linked_job_id
    FROM
    (
        SELECT
            job,
            workflow,
            repo_name AS repository,
            count() AS attempts,
            arrayMap(time -> if(isNaN(time), NULL, time), quantilesExactInclusiveIf(0.5, 0.9)(
                assumeNotNull(run_seconds), conclusion = 'success' AND run_seconds IS NOT NULL)) AS times,
            quantileExactInclusive(0.5)(queued_seconds) AS median_queue_time_seconds,
            countIf(is_flaky) AS flaky_failures,
            -- The id of the worst job by each measure. Measure and id are packed into one Int128, which is much faster to
            -- compare than a tuple.
            [toUInt64(maxIf(bitShiftLeft(toInt128(toUnixTimestamp(assumeNotNull(finished_at))), 64) + job_id, is_flaky)),
                toUInt64(max(bitShiftLeft(toInt128(ifNull(queued_seconds, 0)), 64) + job_id)),
                toUInt64(max(bitShiftLeft(toInt128(ifNull(if(conclusion = 'success', run_seconds, 0), 0)), 64) + job_id))] AS job_ids
        FROM v_workflow_jobs
        WHERE org = {org:String} AND conclusion IN ('success', 'failure', 'timed_out')
            AND finished_at >= {from:DateTime64(3, 'UTC')} AND finished_at < {to:DateTime64(3, 'UTC')}
            AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
            AND ({service:String} = '' OR (source, repo_id) IN (
                SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
        GROUP BY repository, workflow, job
    )
    ORDER BY top_rank, measure, repository, workflow, job
    LIMIT 50
) AS jobs ON job_id = linked_job_id AND repo_name = repository
WHERE org = {org:String} AND finished_at >= {from:DateTime64(3, 'UTC')} AND finished_at < {to:DateTime64(3, 'UTC')}
GROUP BY job, workflow, repository, attempts, times, median_queue_time_seconds, flaky_failures, all_rows
ORDER BY flaky_attempts_share DESC, median_time_seconds DESC, repository, workflow, job
