-- The keys of the hourly activity rows (person and hour) to which the audited events contribute.
SELECT DISTINCT org, source, person_id, toStartOfHour(event_time, 'UTC')
FROM normalized_events
WHERE ${in_range} AND person_id <> ''
