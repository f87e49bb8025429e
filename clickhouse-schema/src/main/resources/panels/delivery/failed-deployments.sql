-- title: Failed deployments
-- order: 160
-- chart: table
-- about: Production deployments that needed intervention, with their incidents, the newest first.
-- explains: change-failure-rate
SELECT
    d.succeeded_at AS deployed_at,
    d.service AS service,
    d.recovery_seconds AS recovery_seconds,
    d.failure AS cause,
    i.titles AS incidents,
    d.url AS url
FROM v_deployments AS d
LEFT JOIN
(
    SELECT deployment_source, assumeNotNull(deployment_id) AS deployment_id, groupArray(concat(issue_key, ' ', title)) AS titles
    FROM v_incidents
    WHERE org = {org:String} AND deployment_id IS NOT NULL
    GROUP BY deployment_source, deployment_id
) AS i ON d.source = i.deployment_source AND d.deployment_id = i.deployment_id
WHERE d.org = {org:String} AND d.counted AND d.failed
    AND d.succeeded_at >= {from:DateTime64(3, 'UTC')} AND d.succeeded_at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR d.repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR (d.source, d.deployment_id) IN (
        SELECT source, assumeNotNull(deployment_id) FROM v_pull_requests
        WHERE org = {org:String} AND counted AND has(teams, {team:String})))
ORDER BY deployed_at DESC
LIMIT 50
