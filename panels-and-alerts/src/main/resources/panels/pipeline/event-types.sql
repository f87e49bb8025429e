-- title: Event types
-- order: 620
-- chart: table
-- about: Only stored events count.
SELECT source, event_type, sum(c.events) AS events, max(hour) AS newest_hour
FROM v_events_by_hour AS c
WHERE org = {org:String} AND hour >= {from:DateTime64(3, 'UTC')} AND hour < {to:DateTime64(3, 'UTC')}
GROUP BY source, event_type
ORDER BY events DESC, source, event_type
