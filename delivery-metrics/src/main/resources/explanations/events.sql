-- title: Stored events
-- unit: number
-- total: sum
-- about: Events that were stored, by hour and type.
SELECT
    hour AS at,
    source AS object,
    event_type AS title,
    toNullable(toFloat64(events)) AS value,
    true AS counted,
    '' AS why_not,
    '' AS link,
    '' AS url,
    '' AS entity_id
FROM v_events_by_hour
WHERE org = {org:String}
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
