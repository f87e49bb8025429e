-- The hours in which the audited events happened.
SELECT DISTINCT toStartOfHour(event_time, 'UTC') AS hour
FROM normalized_events
WHERE ${in_range}
ORDER BY hour
