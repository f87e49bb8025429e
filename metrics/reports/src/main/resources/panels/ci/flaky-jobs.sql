-- title: Flaky jobs
-- order: 470
-- chart: table
-- about: Jobs that failed and then passed on the same commit. Each job links to its last such failure.
SELECT job, workflow, repository, attempts, flaky_failures, flaky_share, argMax(urls.url, version) AS url, all_rows
FROM internal_job_urls AS urls
JOIN
(
    SELECT
        job,
        workflow,
        repo_name AS repository,
        count() AS attempts,
        countIf(is_flaky) AS flaky_failures,
        flaky_failures / attempts AS flaky_share,
        argMaxIf(job_id, (finished_at, job_id), is_flaky) AS last_flaky_job_id,
        count() OVER () AS all_rows
    FROM v_workflow_jobs
    WHERE org = {org:String} AND conclusion IN ('success', 'failure', 'timed_out')
        AND finished_at >= {from:DateTime64(3, 'UTC')} AND finished_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR (source, repo_id) IN (
            SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
    GROUP BY repository, workflow, job
    HAVING flaky_failures > 0
    ORDER BY flaky_failures DESC, repository, workflow, job
    LIMIT 10
) AS jobs ON job_id = last_flaky_job_id AND repo_name = repository
WHERE org = {org:String} AND finished_at >= {from:DateTime64(3, 'UTC')} AND finished_at < {to:DateTime64(3, 'UTC')}
GROUP BY ALL
ORDER BY flaky_failures DESC, repository, workflow, job
