-- rule: deployment-failed
-- to: team
-- expire: 6h
-- text: The deployment of {service} to {environment} failed: {url}
SELECT
    concat(source, '/', entity_id) AS subject,
    'failed' AS cause,
    -- A workflow that deploys reports no status of its own.
    ifNull(broke_at, created_at) AS at,
    service,
    if(environment = '', 'production', environment) AS environment,
    url
FROM v_deployments
WHERE org = {org:String} AND is_production AND (broke_at IS NOT NULL OR state IN ('failure', 'timed_out'))
