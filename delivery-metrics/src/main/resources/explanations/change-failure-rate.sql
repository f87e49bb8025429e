-- title: Change failure rate
-- unit: share
-- total: mean
-- value: failed
-- about: Share of the deployments to production that then had an incident, a rollback, a revert, a hotfix or a failure status.
WITH assumeNotNull((SELECT known FROM internal_knows_failures(org = {org:String}, repo_id = {repo_id:UInt64}, service = {service:String}))) AS knows_failures
SELECT
    at,
    service AS object,
    concat(environment, ' ', substring(ifNull(sha, ''), 1, 7), ifNull(concat(': ', failure), '')) AS title,
    if(knows_failures, toFloat64(failed), NULL) AS value,
    toBool(d.counted AND knows_failures) AS counted,
    ifNull(d.why_not, if(knows_failures, '', 'no source of failures')) AS why_not,
    concat('deployment:', deployment_key) AS link,
    failed AS is_failure,
    url,
    entity_id,
    is_change_guessed AS is_guess
FROM internal_dora_deployments(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS d
