-- title: Lead time
-- unit: seconds
-- total: median
-- value: lead time
-- about: From the first commit of a change to its deployment to production.
SELECT
    at,
    name AS object,
    title,
    toFloat64(lead_seconds) AS value,
    coding_seconds, pickup_seconds AS first_review_seconds, review_seconds, deploy_seconds,
    c.counted AS counted,
    ifNull(c.why_not, '') AS why_not,
    concat('change:', change_key) AS link,
    url,
    entity_id,
    ifNull(link_method, '') = 'time' AS is_guess
FROM internal_dora_changes(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS c
