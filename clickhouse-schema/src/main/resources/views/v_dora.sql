-- The DORA metrics, one row per period. docs/reference/metrics.md defines each number.
--
--   SELECT * FROM v_dora(org = 'acme', repo_id = 0, team = '', period = 'week', tz = 'UTC',
--                        `from` = '2026-10-01 00:00:00', `to` = '2027-01-01 00:00:00')
--
-- An empty period gives one row for all of the time.
CREATE VIEW ${database}.v_dora AS
SELECT
    toDate(dateTrunc(
        if({period:String} = '', 'day', {period:String}),
        if({period:String} = '', {from:DateTime64(3, 'UTC')}, at),
        {tz:String})) AS period_start,
    countIf(fact = 'deployment') AS deployments,
    uniqExactIf(toDate(at, {tz:String}), fact = 'deployment') AS deployment_days,
    countIf(fact = 'change') AS changes,
    quantileExactInclusiveIf(0.5)(lead_seconds, fact = 'change') AS lead_time_median_seconds,
    quantileExactInclusiveIf(0.9)(lead_seconds, fact = 'change') AS lead_time_p90_seconds,
    countIf(failed) AS failed_deployments,
    failed_deployments / nullIf(deployments, 0) AS change_failure_rate,
    countIf(recovery_seconds IS NOT NULL) AS recoveries,
    quantileExactInclusiveIf(0.5)(recovery_seconds, recovery_seconds IS NOT NULL) AS recovery_median_seconds,
    countIf(is_rework) AS rework_deployments,
    rework_deployments / nullIf(deployments, 0) AS rework_rate
FROM ${database}.v_dora_facts(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
GROUP BY period_start
ORDER BY period_start;
