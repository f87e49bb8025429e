-- title: Queue time
-- unit: seconds
-- total: median
-- about: The longest time that one of a commit's runs waited for a runner while none of its jobs ran.
SELECT
    at, object, title,
    toFloat64(queued_seconds) AS value,
    conclusion <> 'unfinished' AND queued_seconds IS NOT NULL AS counted,
    multiIf(counted, '', conclusion = 'unfinished', conclusion, 'no known wait of a job') AS why_not,
    link, url, entity_id
FROM internal_explained_checks(org = {org:String}, repo_id = {repo_id:UInt64}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
