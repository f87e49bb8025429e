-- title: Rejected events and conflicts
-- order: 630
-- chart: table
-- about: Accepted events that the job could not count. A conflict is an id with a second body, and the first body counts. Both are listed until you replay or drop them. Deliveries that the gateway refused are not stored.
SELECT
    source,
    event_type,
    reason,
    count() AS events,
    max(received_at) AS newest,
    argMax(detail, received_at) AS problem_in_payload
FROM v_rejected_events
WHERE state = 'open'
    AND org IN ({org:String}, '') AND received_at >= {from:DateTime64(3, 'UTC')} AND received_at < {to:DateTime64(3, 'UTC')}
GROUP BY source, event_type, reason
ORDER BY events DESC, source, event_type, reason
LIMIT 50
