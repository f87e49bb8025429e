-- title: DORA metrics
-- order: 110
-- chart: value
-- about: How fast changes are delivered and how often that fails, compared with the time before. DORA's bands of 2023 are shown for a single service.
SELECT
    ['deployment-frequency', 'lead-time', 'change-failure-rate', 'recovery-time', 'rework-rate'][i] AS metric,
    missing,
    value,
    before,
    -- DORA rates one service at a time. A team's filter leaves only some of its deployments.
    if(service_count = 1 AND {team:String} = '', ifNull(['low', 'medium', 'high', 'elite'][1 + [
        (days_a_week >= 0.23) + (days_a_week >= 1) + (days_a_week >= 5),
        (value < 2592000) + (value < 604800) + (value < 86400),
        (value <= 0.15) + (value <= 0.1) + (value <= 0.05),
        (value < 604800) + (value < 86400) + (value < 3600)][i]], ''), '') AS band,
    arrayMap(period -> if(missing = '', (period.2)[i], NULL), periods) AS trend,
    parts[i] AS part,
    wholes[i] AS whole
FROM
(
    SELECT
        i, periods, parts, wholes, service_count,
        multiIf(wholes[1] = 0 AND wholes[i] = 0, 'deployments', i >= 3 AND failure_signs = 0, 'failures', '') AS missing,
        if(missing = '', total[i] / if(i = 1, weeks, 1), NULL) AS value,
        if(missing = '', total_before[i] / if(i = 1, weeks_before, 1), NULL) AS before,
        days / weeks AS days_a_week
    FROM
    (
        WITH
            [toFloat64(deployments), lead_time_median_seconds, change_failure_rate, recovery_median_seconds, rework_rate] AS metrics,
            dateDiff('second', {from:DateTime64(3, 'UTC')}, {to:DateTime64(3, 'UTC')}) AS seconds,
            {from:DateTime64(3, 'UTC')} - toIntervalSecond(seconds) AS before_from,
            (SELECT hour FROM v_event_counts WHERE org = {org:String} ORDER BY hour LIMIT 1) AS first_event
        SELECT
            anyIf(metrics, span = 'total') AS total,
            anyIf(metrics, span = 'before') AS total_before,
            arraySort(groupArrayIf((period_start, metrics), span = 'period')) AS periods,
            anyIf([deployments, changes, failed_deployments, recoveries, rework_deployments], span = 'total') AS parts,
            anyIf([deployments, changes, deployments, failed_deployments, deployments], span = 'total') AS wholes,
            anyIf(deployment_days, span = 'total') AS days,
            anyIf(services, span = 'total') AS service_count,
            (SELECT count() FROM (SELECT 1 FROM v_failure_signs WHERE org = {org:String} LIMIT 1)) AS failure_signs,
            -- The time before the first event, and the future, say nothing about how often an organisation deploys.
            least(seconds, greatest(604800, dateDiff('second',
                greatest({from:DateTime64(3, 'UTC')}, first_event), least({to:DateTime64(3, 'UTC')}, now64(3))))) / 604800 AS weeks,
            if(first_event > before_from, NULL, seconds / 604800) AS weeks_before
        FROM v_dora_metrics(
            org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
            period = {period:String}, tz = {tz:String},
            before = before_from, `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
    )
    ARRAY JOIN [1, 2, 3, 4, 5] AS i
)
ORDER BY i
