-- title: Failed deployments
-- order: 160
-- chart: table
-- fold: early
-- about: Deployments that needed intervention, the newest first. Only known failures in production are listed. If an incident names no deployment, it is linked to the last deployment before it.
-- explains: change-failure-rate
SELECT
    d.at AS deployed_at,
    concat('deployment:', d.deployment_key) AS link,
    d.service AS service,
    concat('service:', d.service) AS service_link,
    d.recovery_seconds AS recovery_seconds,
    multiIf(d.failure = 'rolled back', 'rollback', d.failure = 'reverted', 'revert',
        d.rolled_back_at IS NULL, d.failure, concat(d.failure, ' and rollback')) AS followed_by,
    arrayMap(one -> one.1, i.found) AS incidents,
    arrayMap(one -> concat('incident:', one.2), i.found) AS incidents_link,
    d.url AS url,
    count() OVER () AS all_rows
FROM internal_dora_deployments(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS d
LEFT JOIN
(
    SELECT assumeNotNull(deployment_key) AS cause_key,
        arraySort(groupArray((concat(issue_key, ' ', title), incident_key))) AS found
    FROM v_incidents
    WHERE org = {org:String} AND counted
    GROUP BY cause_key
) AS i ON d.deployment_key = i.cause_key
WHERE d.counted AND d.failed
ORDER BY deployed_at DESC, service
LIMIT 50
