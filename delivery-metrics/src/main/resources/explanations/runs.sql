-- title: Run attempts
-- unit: number
-- total: sum
-- about: Completed attempts of workflow runs. A run has one attempt, and one more for each re-run.
SELECT
    finished_at AS at,
    concat(repo_name, ' ', workflow) AS object,
    concat(branch, if(attempt > 1, concat(', attempt ', toString(attempt)), ''), if(is_failure, concat(': ', conclusion), '')) AS title,
    conclusion IN ('failure', 'timed_out', 'startup_failure') AS is_failure,
    toNullable(toFloat64(1)) AS value,
    true AS counted,
    '' AS why_not,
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
    AND ({series:String} = '' OR {series:String} = multiIf(conclusion = 'success', 'succeeded', is_failure, 'failed', 'others'))
