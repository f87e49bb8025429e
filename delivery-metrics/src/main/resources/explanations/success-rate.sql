-- title: Success rate
-- unit: share
-- total: mean
-- value: succeeded
-- about: Share of the commits whose checks all passed. Of the runs with the same workflow and event, only the newest counts, with its last attempt.
SELECT
    at, object, title,
    toFloat64(succeeded) AS value,
    succeeded IS NOT NULL AS counted,
    if(counted, '', conclusion) AS why_not,
    conclusion = 'failure' AS is_failure,
    link, url, entity_id
FROM internal_explained_checks(org = {org:String}, repo_id = {repo_id:UInt64}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
