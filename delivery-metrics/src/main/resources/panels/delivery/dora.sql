-- title: DORA metrics
-- order: 110
-- chart: value
-- result: dora-summary
-- about: How fast changes reach production, and how often they fail. A difference from the previous period may be chance: only a colour marks a finding. A faded bar is a period that has not ended. Rework is an unplanned deployment: a rollback, a revert, a hotfix, or a deployment during a failure. The recovery time and the rework rate are never tested for a shift.
SELECT
    span,
    multiIf(span = 'period', m.period_start, span = 'total', toDate({from:DateTime64(3, 'UTC')}, {tz:String}), toDate({before:DateTime64(3, 'UTC')}, {tz:String})) AS period_start,
    deployments, lead_time_median_seconds, change_failure_rate, recovery_median_seconds, rework_rate,
    changes, failed_deployments, recoveries, rework_deployments,
    (SELECT toUnixTimestamp(hour) FROM internal_first_events WHERE org = {org:String}) AS first_event,
    git_changes,
    (SELECT toDate(maxOrNull(succeeded_at), {tz:String}) FROM v_deployments
        WHERE org = {org:String} AND counted AND succeeded_at < {to:DateTime64(3, 'UTC')}
            AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
            AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
            AND ({service:String} = '' OR service = {service:String})) AS last_deployment
FROM internal_dora_metrics(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    period = {period:String}, tz = {tz:String},
    before = {before:DateTime64(3, 'UTC')},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS m
ORDER BY span DESC, period_start
