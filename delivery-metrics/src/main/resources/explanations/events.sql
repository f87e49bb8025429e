-- title: Stored events
-- unit: number
-- total: sum
-- about: Events that were stored, by hour and type.
SELECT
    greatest(hour, {from:DateTime64(3, 'UTC')}) AS at,
    source AS object,
    event_type AS title,
    toNullable(toFloat64(events)) AS value,
    true AS counted,
    '' AS why_not,
    '' AS link,
    '' AS url,
    '' AS entity_id
FROM internal_event_counts(org = {org:String}, period = 'year', tz = 'UTC',
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
