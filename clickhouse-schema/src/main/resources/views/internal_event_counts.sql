-- The number of an organisation's events in a time range, by type, UTC hour and local period. An hour in which the
-- range or a period begins or ends, such as midnight in India, is recounted from its events.
CREATE VIEW ${database}.internal_event_counts AS
WITH cut_hours AS (
    SELECT toStartOfHour(edge, 'UTC') AS start FROM (
        SELECT arrayJoin([toDateTime64(toDateTime(period_start, {tz:String}), 3, 'UTC'), {from:DateTime64(3, 'UTC')}, {to:DateTime64(3, 'UTC')}]) AS edge
        FROM ${database}.internal_periods(period = {period:String}, tz = {tz:String}, `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}))
    WHERE edge > start AND edge >= {from:DateTime64(3, 'UTC')})
SELECT source, event_type, hour, toDate(dateTrunc({period:String}, hour, {tz:String})) AS period_start, events
FROM ${database}.v_events_by_hour
WHERE org = {org:String} AND hour >= {from:DateTime64(3, 'UTC')} AND hour < {to:DateTime64(3, 'UTC')} AND toStartOfHour(hour) NOT IN cut_hours
UNION ALL
-- v_events would merge all events that have no time in their payload.
SELECT source, event_type, toDateTime64(toStartOfHour(event_time), 3, 'UTC'),
    toDate(dateTrunc({period:String}, event_time, {tz:String})), uniqExact(payload_time, event_id)
FROM ${database}.internal_events_unmerged
WHERE org = {org:String} AND event_time >= {from:DateTime64(3, 'UTC')} AND event_time < {to:DateTime64(3, 'UTC')} AND toStartOfHour(event_time) IN cut_hours
GROUP BY ALL;
