-- title: Deployments
-- order: 140
-- chart: stacked
-- unit: deployments
-- about: Rollouts that reached production. A deployment has failed if an incident, a rollback, a revert, a hotfix or a failure status followed. Hookline cannot see a failure that nobody reports.
-- explains: deployment-frequency
SELECT period_start, deployments - failed_deployments AS no_known_failure, failed_deployments AS failed
FROM internal_dora_metrics(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    period = {period:String}, tz = {tz:String},
    before = {from:DateTime64(3, 'UTC')}, `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
WHERE span = 'period'
ORDER BY period_start
