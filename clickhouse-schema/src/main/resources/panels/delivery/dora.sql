-- title: DORA metrics
-- chart: value
-- about: How fast changes are delivered and how often that fails, rated by DORA's bands and compared with the time before.
WITH
    dateDiff('second', {from:DateTime64(3, 'UTC')}, {to:DateTime64(3, 'UTC')}) AS seconds,
    -- The time before the first event, and the future, say nothing about how often an organisation deploys.
    (SELECT min(hour) FROM v_event_counts WHERE org = {org:String}) AS first_event,
    least(seconds, greatest(604800, dateDiff('second',
        greatest({from:DateTime64(3, 'UTC')}, first_event), least({to:DateTime64(3, 'UTC')}, now64(3))))) AS observed_seconds,
    dora AS
    (
        SELECT
            is_before,
            grouping(period_start) = 1 AS is_total,
            period_start,
            toFloat64(countIf(fact = 'deployment')) AS deployments,
            uniqExactIf(toDate(at, {tz:String}), fact = 'deployment') * 604800 / observed_seconds AS days_a_week,
            toFloat64(quantileExactInclusiveIf(0.5)(lead_seconds, fact = 'change')) AS lead_time,
            toFloat64(quantileExactInclusiveIf(0.5)(recovery_seconds, recovery_seconds IS NOT NULL)) AS recovery_time,
            countIf(failed) / nullIf(deployments, 0) AS failure_rate,
            countIf(is_rework) / nullIf(deployments, 0) AS rework_rate
        FROM
        (
            SELECT *, at < {from:DateTime64(3, 'UTC')} AS is_before,
                toDate(dateTrunc({period:String}, at, {tz:String})) AS period_start
            FROM v_dora_facts(org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String},
                `from` = {from:DateTime64(3, 'UTC')} - toIntervalSecond(seconds), `to` = {to:DateTime64(3, 'UTC')})
        )
        GROUP BY GROUPING SETS ((is_before), (is_before, period_start))
    )
SELECT
    m.2 AS metric,
    m.3 AS unit,
    maxIf(m.4, is_total AND NOT is_before) AS value,
    if(m.1 = 1 AND first_event > {from:DateTime64(3, 'UTC')} - toIntervalSecond(seconds),
        NULL, maxIf(m.4, is_total AND is_before)) AS before,
    if(value IS NULL, '', maxIf(m.5, is_total AND NOT is_before)) AS band,
    arraySort(groupArrayIf((period_start, m.4), NOT is_total AND NOT is_before)).2 AS trend
FROM
(
    SELECT is_before, is_total, period_start, arrayJoin([
        (1, 'deployment-frequency', 'deployments', toNullable(deployments),
            multiIf(days_a_week >= 5, 'elite', days_a_week >= 1, 'high', days_a_week >= 0.23, 'medium', 'low')),
        (2, 'lead-time', 'seconds', lead_time,
            multiIf(lead_time < 86400, 'elite', lead_time < 604800, 'high', lead_time < 2592000, 'medium', 'low')),
        (3, 'change-failure-rate', 'share', failure_rate,
            multiIf(failure_rate <= 0.05, 'elite', failure_rate <= 0.1, 'high', failure_rate <= 0.15, 'medium', 'low')),
        (4, 'recovery-time', 'seconds', recovery_time,
            multiIf(recovery_time < 3600, 'elite', recovery_time < 86400, 'high', recovery_time < 604800, 'medium', 'low')),
        (5, 'rework-rate', 'share', rework_rate, '')]) AS m
    FROM dora
)
GROUP BY m.1, m.2, m.3
ORDER BY m.1
