-- title: Events at a glance
-- order: 600
-- chart: value
-- about: This organisation's events in the time range. Each number is compared with the previous period.
SELECT
    (at < {from:DateTime64(3, 'UTC')}) + (at < {before:DateTime64(3, 'UTC')}) AS age,
    toDate(dateTrunc({period:String}, greatest(at, {from:DateTime64(3, 'UTC')}), {tz:String})) AS period_start,
    ('Stored events', 'events', 'each counted once', sumIf(events, NOT is_rejected)) AS stored,
    ('Event types', '', 'that have arrived', uniqExactIf((source, event_type), NOT is_rejected)) AS event_types,
    ('Rejected events', '', 'not yet replayed or dropped', sumIf(events, is_rejected)) AS rejected
FROM
(
    SELECT hour AS at, source, event_type, events, false AS is_rejected FROM v_events_by_hour WHERE org = {org:String}
    UNION ALL
    SELECT received_at, source, event_type, 1, true FROM v_rejected_events WHERE state = 'open' AND org IN ({org:String}, '')
)
WHERE at < {to:DateTime64(3, 'UTC')}
GROUP BY GROUPING SETS ((age), (age, period_start))
