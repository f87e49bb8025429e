-- rule: deployment-failed
-- to: team
-- expire: 6h
-- text: The deployment of {service} to {environment} failed: {url}
SELECT
    concat(source, '/', entity_id) AS subject,
    'failed' AS cause,
    -- A run can fail although the job that deploys has succeeded.
    ifNull(last_failed_at, if(state IN ('failure', 'timed_out'), run_failed_at, NULL)) AS at,
    service,
    if(environment = '', 'production', environment) AS environment,
    url
FROM v_deployments
-- A deployment by workflow has no status events, so its failure time comes from the workflow run.
LEFT JOIN
(
    SELECT source, 'workflow' AS method, toString(run_id) AS deployment_id, max(finished_at) AS run_failed_at
    FROM v_workflow_runs
    WHERE org = {org:String} AND conclusion IN ('failure', 'timed_out')
    GROUP BY source, run_id
) AS runs USING (source, method, deployment_id)
WHERE org = {org:String} AND is_production AND at IS NOT NULL
