-- title: DORA metrics over time
-- order: 170
-- chart: table
-- about: Deployments, changes and failures in each period. Only deployments to production count. The lead time is the median of the changes in them.
-- explains: lead-time
WITH (SELECT known FROM internal_knows_failures(org = {org:String}, repo_id = {repo_id:UInt64}, service = {service:String})) > 0 AS knows_failures
SELECT
    period_start,
    deployments,
    changes,
    lead_time_median_seconds AS lead_time_seconds,
    if(knows_failures, failed_deployments, NULL) AS failed_deployments,
    if(knows_failures, change_failure_rate, NULL) AS failure_rate_share,
    recovery_median_seconds AS recovery_time_seconds
FROM internal_dora_metrics(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    period = {period:String}, tz = {tz:String},
    before = {from:DateTime64(3, 'UTC')}, `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
WHERE span = 'period'
ORDER BY period_start
