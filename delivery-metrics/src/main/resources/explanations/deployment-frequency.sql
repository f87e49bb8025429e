-- title: Deployment frequency
-- unit: number
-- total: sum
-- about: Successful deployments to production. A rollout to several environments counts once.
SELECT
    at,
    service AS object,
    concat(environment, ' ', substring(ifNull(sha, ''), 1, 7), ifNull(concat(': ', failure), '')) AS title,
    toNullable(toFloat64(1)) AS value,
    d.counted AS counted,
    ifNull(d.why_not, '') AS why_not,
    concat('deployment:', deployment_key) AS link,
    failed AS is_failure,
    url,
    entity_id,
    is_change_guessed AS is_guess
FROM internal_dora_deployments(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS d
WHERE {series:String} = '' OR {series:String} = if(failed, 'failed', 'no known failure')
