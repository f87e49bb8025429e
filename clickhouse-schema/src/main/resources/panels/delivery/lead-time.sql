-- title: Lead time
-- order: 120
-- chart: line
-- unit: time
-- about: From the first commit of a change to its deployment. Half of the changes took less than the median.
-- explains: lead-time
SELECT
    period_start,
    lead_time_median_seconds AS median_seconds,
    lead_time_p90_seconds AS p90_seconds
FROM v_dora(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
