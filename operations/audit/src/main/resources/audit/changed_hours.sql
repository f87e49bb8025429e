-- The rows of the hourly activity per person that the audited events count for.
SELECT DISTINCT org, source, person_id, toStartOfHour(event_time, 'UTC')
FROM normalized_events
WHERE ${in_range} AND person_id <> ''
