-- title: Lead time
-- order: 120
-- chart: line
-- unit: time
-- about: From a change's first commit to its deployment. A change counts only once it is deployed.
-- explains: lead-time
SELECT
    period_start,
    lead_time_median_seconds AS median_seconds,
    lead_time_p90_seconds AS p90_seconds
FROM internal_dora_metrics(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    period = {period:String}, tz = {tz:String},
    before = {from:DateTime64(3, 'UTC')}, `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
WHERE span = 'period'
ORDER BY period_start
