-- title: Event types
-- order: 620
-- chart: table
-- about: Only stored events count.
SELECT source, event_type, sum(c.events) AS events, max(hour) AS newest_hour
FROM internal_event_counts(org = {org:String}, period = 'year', tz = 'UTC',
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS c
GROUP BY source, event_type
ORDER BY events DESC, source, event_type
