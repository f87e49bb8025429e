-- title: Recovery time
-- unit: seconds
-- total: median
-- about: From a failed deployment to the resolution of its incidents, or else to the next good deployment.
SELECT
    assumeNotNull(succeeded_at) AS at,
    service AS object,
    concat(environment, ' ', substring(ifNull(sha, ''), 1, 7), ifNull(concat(': ', failure), '')) AS title,
    toFloat64(recovery_seconds) AS value,
    recovery_seconds IS NOT NULL AS counted,
    if(counted, '', 'not recovered yet') AS why_not,
    url AS link,
    entity_id
FROM v_deployments AS d
WHERE org = {org:String} AND d.counted AND failed
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR (source, deployment_id) IN (
        SELECT source, assumeNotNull(deployment_id) FROM v_pull_requests
        WHERE org = {org:String} AND counted AND has(teams, {team:String})))
