-- title: Failed deployments
-- order: 160
-- chart: table
-- about: Production deployments that needed intervention, with their incidents, the newest first.
-- explains: change-failure-rate
SELECT
    d.at AS deployed_at,
    d.service AS service,
    d.recovery_seconds AS recovery_seconds,
    d.failure AS cause,
    i.titles AS incidents,
    d.url AS url
FROM v_dora_deployments(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS d
LEFT JOIN
(
    SELECT deployment_source, assumeNotNull(deployment_id) AS deployment_id, assumeNotNull(service) AS service,
        arraySort(groupArray(concat(issue_key, ' ', title))) AS titles
    FROM v_incidents
    WHERE org = {org:String} AND counted
    GROUP BY deployment_source, deployment_id, service
) AS i ON d.source = i.deployment_source AND d.deployment_id = i.deployment_id AND d.service = i.service
WHERE d.counted AND d.failed
ORDER BY deployed_at DESC, service
LIMIT 50
