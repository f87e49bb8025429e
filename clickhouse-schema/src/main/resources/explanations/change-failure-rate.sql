-- title: Change failure rate
-- unit: share
-- total: mean
-- value: failed
-- about: Share of the deployments to production that needed an incident, a rollback or a repair afterwards.
SELECT
    ifNull(succeeded_at, created_at) AS at,
    service AS object,
    concat(environment, ' ', substring(ifNull(sha, ''), 1, 7), ifNull(concat(': ', failure), '')) AS title,
    toNullable(toFloat64(failed)) AS value,
    d.counted AS counted,
    ifNull(d.why_not, '') AS why_not,
    url AS link,
    entity_id
FROM v_deployments AS d
WHERE org = {org:String}
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR (source, deployment_id) IN (
        SELECT source, assumeNotNull(deployment_id) FROM v_pull_requests
        WHERE org = {org:String} AND counted AND has(teams, {team:String})))
