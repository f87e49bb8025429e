-- title: Average lead time
-- unit: seconds
-- total: mean
-- about: The lead time of changes, or one of its parts: coding, the wait for the first review, review or deploy. All are calendar time.
SELECT
    at,
    name AS object,
    title,
    toFloat64(multiIf(
        {series:String} = 'coding', coding_seconds,
        {series:String} IN ('pickup', 'wait for the first review'), pickup_seconds,
        {series:String} = 'review', review_seconds,
        {series:String} = 'deploy', if(coding_seconds IS NULL, NULL, deploy_seconds),
        lead_seconds)) AS value,
    toBool(c.counted AND value IS NOT NULL) AS counted,
    ifNull(c.why_not, if(value IS NULL, 'part not known', '')) AS why_not,
    concat('change:', change_key) AS link,
    url,
    entity_id,
    ifNull(link_method, '') = 'time' AS is_guess
FROM internal_dora_changes(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS c
