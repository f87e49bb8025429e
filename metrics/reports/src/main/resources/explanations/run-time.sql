-- title: Time of a run
-- unit: seconds
-- total: median
-- about: How long successful attempts of workflow runs had a running job. Without events about jobs, it includes the waits.
SELECT
    ifNull(finished_at, started_at) AS at,
    concat(repo_name, ' ', workflow) AS object,
    concat(branch, if(attempt > 1, concat(', attempt ', toString(attempt)), '')) AS title,
    toFloat64(run_seconds) AS value,
    ifNull(conclusion, '') = 'success' AS counted,
    multiIf(counted, '', finished_at IS NULL, 'not completed yet', ifNull(conclusion, '')) AS why_not,
    '' AS link,
    url,
    -- GitLab's events do not number the attempts.
    concat('workflow_run:', toString(run_id), '/', toString(if(source = 'gitlab', 1, attempt))) AS entity_id
FROM v_workflow_runs
WHERE org = {org:String}
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
