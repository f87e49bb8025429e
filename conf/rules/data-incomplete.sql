-- rule: data-incomplete
-- to: team
-- expire: 3d
-- text: The numbers of {org} are incomplete: {problem}
--
-- At most one message a day for each hook, and for each reject reason.
SELECT
    concat(source, '/hook:', hook) AS subject,
    toString(toDate(delivered_at)) AS cause,
    min(delivered_at) AS at,
    org,
    concat('hook ', hook, ' misses ', toString(count()), ' of its deliveries. Run hookline reconcile ', source, '.') AS problem
FROM v_missed_deliveries
-- Reconciliation usually recovers them within its next runs.
WHERE org = {org:String} AND NOT arrived AND delivered_at < now() - INTERVAL 1 HOUR
GROUP BY org, source, hook, cause
UNION ALL
SELECT
    concat('rejects/', reason),
    toString(toDate(received_at)) AS cause,
    toDateTime(min(received_at)),
    org,
    concat(if(reason = 'identity_conflict',
        concat('a conflict, a second body under one id, affects ', toString(count()), ' of its events'),
        concat('the job rejected ', toString(count()), ' of its events as ', reason)), '. Run hookline rejects list.')
FROM v_rejected_events
WHERE org = {org:String} AND state = 'open'
GROUP BY org, reason, cause
