-- title: DORA metrics
-- order: 110
-- chart: value
-- about: How fast changes are delivered and how often that fails, rated by DORA's bands and compared with the time before.
WITH
    dateDiff('second', {from:DateTime64(3, 'UTC')}, {to:DateTime64(3, 'UTC')}) AS seconds,
    {from:DateTime64(3, 'UTC')} - toIntervalSecond(seconds) AS before_from
SELECT
    ['deployment-frequency', 'lead-time', 'change-failure-rate', 'recovery-time', 'rework-rate'][i] AS metric,
    ['deployments', 'seconds', 'share', 'seconds', 'share'][i] AS unit,
    total[i] AS value,
    -- The time before the first event, and the future, say nothing about how often an organisation deploys.
    if(i = 1 AND first_event > before_from, NULL, total_before[i]) AS before,
    ifNull(['low', 'medium', 'high', 'elite'][1 + [
        (days_a_week >= 0.23) + (days_a_week >= 1) + (days_a_week >= 5),
        (value < 2592000) + (value < 604800) + (value < 86400),
        (value <= 0.15) + (value <= 0.1) + (value <= 0.05),
        (value < 604800) + (value < 86400) + (value < 3600)][i]], '') AS band,
    arrayMap(period -> (period.2)[i], periods) AS trend
FROM
(
    SELECT
        anyIf(metrics, is_total AND NOT is_before) AS total,
        anyIf(metrics, is_total AND is_before) AS total_before,
        arraySort(groupArrayIf((period_start, metrics), NOT is_total AND NOT is_before)) AS periods,
        (SELECT hour FROM v_event_counts WHERE org = {org:String} ORDER BY hour LIMIT 1) AS first_event,
        maxIf(days, NOT is_before) * 604800 / least(seconds, greatest(604800, dateDiff('second',
            greatest({from:DateTime64(3, 'UTC')}, first_event), least({to:DateTime64(3, 'UTC')}, now64(3))))) AS days_a_week
    FROM
    (
        SELECT
            at < {from:DateTime64(3, 'UTC')} AS is_before,
            grouping(period_start) AS is_total,
            toDate(dateTrunc({period:String}, at, {tz:String})) AS period_start,
            uniqExactIf(toDate(at, {tz:String}), fact = 'deployment') AS days,
            [
                toFloat64(countIf(fact = 'deployment')),
                quantileExactInclusive(0.5)(lead_seconds),
                avgOrNullIf(failed, fact = 'deployment'),
                quantileExactInclusive(0.5)(recovery_seconds),
                avgOrNullIf(is_rework, fact = 'deployment')
            ] AS metrics
        FROM v_dora_facts(org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String},
            `from` = before_from, `to` = {to:DateTime64(3, 'UTC')})
        GROUP BY GROUPING SETS ((is_before), (is_before, period_start))
    )
)
ARRAY JOIN [1, 2, 3, 4, 5] AS i
ORDER BY i
