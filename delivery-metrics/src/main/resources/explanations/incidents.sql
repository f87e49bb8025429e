-- title: Incidents
-- unit: number
-- total: sum
-- about: Incidents that were opened. Those that are linked to a production deployment count.
SELECT
    opened_at AS at,
    issue_key AS object,
    title,
    toNullable(toFloat64(1)) AS value,
    counted,
    ifNull(why_not, '') AS why_not,
    concat('incident:', incident_key) AS link,
    url,
    entity_id
FROM v_incidents
WHERE org = {org:String}
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0
        OR (source, incident_id) IN (SELECT source, toString(id) FROM v_issues WHERE org = {org:String} AND repo_id = {repo_id:UInt64})
        OR (deployment_source, ifNull(deployment_id, '')) IN (
            SELECT source, deployment_id FROM v_deployments WHERE org = {org:String} AND repo_id = {repo_id:UInt64}))
    AND ({team:String} = '' OR (deployment_source, ifNull(deployment_id, '')) IN (
        SELECT source, deployment_id FROM v_deployments WHERE org = {org:String} AND has(if(empty(teams), ['no team'], teams), {team:String})))
    AND ({service:String} = '' OR ifNull(service = {service:String}, has(services, {service:String})))
