-- title: DORA metrics over time
-- order: 170
-- chart: table
-- about: Deployments to production, the changes in them, their median lead time, and what failed.
-- explains: lead-time
SELECT
    period_start,
    deployments,
    changes,
    lead_time_median_seconds AS lead_time_seconds,
    failed_deployments,
    change_failure_rate AS failure_rate_share,
    recovery_median_seconds AS recovery_time_seconds
FROM v_dora(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
