-- title: Time of the checks
-- unit: seconds
-- total: median
-- about: The longest run of each commit whose checks passed. Without events about jobs, a run's time is unknown, unless the provider reports it.
SELECT
    at, object, title,
    toFloat64(run_seconds) AS value,
    conclusion = 'success' AND run_seconds IS NOT NULL AS counted,
    multiIf(counted, '', conclusion = 'success', 'jobs not known', conclusion) AS why_not,
    link, url, entity_id
FROM internal_explained_checks(org = {org:String}, repo_id = {repo_id:UInt64}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
