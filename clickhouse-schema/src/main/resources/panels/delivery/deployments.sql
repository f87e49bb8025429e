-- title: Deployments
-- order: 140
-- chart: stacked
-- unit: deployments
-- about: Deployments that reached production. A failed one then had an incident, a rollback or a failure status.
-- explains: deployment-frequency
SELECT period_start, deployments - failed_deployments AS good, failed_deployments AS failed
FROM v_dora(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
