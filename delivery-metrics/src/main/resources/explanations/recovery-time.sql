-- title: Recovery time
-- unit: seconds
-- total: median
-- about: From a failed deployment to its rollback, its deployed revert, its hotfix or the resolution of its incidents, whichever came first.
SELECT
    at,
    service AS object,
    concat(environment, ' ', substring(ifNull(sha, ''), 1, 7), ifNull(concat(': ', failure), '')) AS title,
    toFloat64(recovery_seconds) AS value,
    recovery_seconds IS NOT NULL AS counted,
    multiIf(counted, '', failure = 'correction', 'recovery not known', 'not recovered yet') AS why_not,
    concat('deployment:', deployment_key) AS link,
    url,
    entity_id
FROM internal_dora_deployments(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS d
WHERE d.counted AND failed
