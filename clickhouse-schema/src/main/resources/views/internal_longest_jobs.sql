-- The ten jobs with the longest median time, each with the URL of its longest run.
--
-- `time` is run for the time of successful runs, or queue for the wait for a runner.
CREATE VIEW ${database}.internal_longest_jobs AS
SELECT job, workflow, repository, attempts, median_seconds, p90_seconds, argMax(urls.url, version) AS url, all_rows
FROM ${database}.internal_job_urls AS urls
JOIN
(
    WITH
        if({time:String} = 'run', run_seconds, queued_seconds) AS seconds,
        quantilesExactInclusive(0.5, 0.9)(assumeNotNull(seconds)) AS quantiles
    SELECT
        job,
        workflow,
        repo_name AS repository,
        count() AS attempts,
        quantiles[1] AS median_seconds,
        quantiles[2] AS p90_seconds,
        -- The maximum of (seconds, job_id). One number is compared much faster than a tuple.
        toUInt64(max(bitShiftLeft(toInt128(assumeNotNull(seconds)), 64) + job_id)) AS longest_job_id,
        count() OVER () AS all_rows
    FROM ${database}.fact_workflow_jobs FINAL
    WHERE org = {org:String} AND seconds IS NOT NULL AND ({time:String} = 'queue' OR conclusion = 'success')
        AND finished_at >= {from:DateTime64(3, 'UTC')} AND finished_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR (source, repo_id) IN (
            SELECT source, repo_id FROM ${database}.v_services WHERE org = {org:String} AND service = {service:String}))
    GROUP BY repository, workflow, job
    ORDER BY median_seconds DESC, repository, workflow, job
    LIMIT 10
) AS jobs ON job_id = longest_job_id AND repo_name = repository
WHERE org = {org:String} AND finished_at >= {from:DateTime64(3, 'UTC')} AND finished_at < {to:DateTime64(3, 'UTC')}
GROUP BY ALL;
