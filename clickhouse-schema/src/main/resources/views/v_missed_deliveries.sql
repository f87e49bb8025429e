-- Deliveries that GitHub lists, but that have no event.
-- It searches the events itself, so a redelivery counts as soon as it is a row.
CREATE VIEW ${database}.v_missed_deliveries
(
    org          LowCardinality(String) COMMENT 'organisation',
    source       LowCardinality(String) COMMENT 'provider, such as github',
    hook         String COMMENT 'the provider''s id of the webhook, or app',
    event_id     String COMMENT 'the event that had no row',
    delivered_at DateTime('UTC') COMMENT 'first attempt',
    redelivered  Bool COMMENT 'whether the provider was asked to send it again',
    arrived      Bool COMMENT 'whether it is an event, a rejected event or imported by now'
) AS
SELECT
    org, source, hook, event_id, min(missed.delivered_at) AS delivered_at,
    toBool(countIf(step = 'redelivered') > 0) AS redelivered,
    toBool(countIf(step = 'arrived') > 0 OR (org, source, event_id) IN (
        SELECT org, source, event_id FROM ${database}.internal_events_unmerged
        WHERE (org, source, event_id) IN (
            SELECT org, source, event_id FROM ${database}.missed_deliveries
            GROUP BY org, source, hook, event_id HAVING countIf(step = 'arrived') = 0)
        UNION ALL
        SELECT org, source, event_id FROM ${database}.v_rejected_events)
        -- A deleted event is not missing, and a redelivery would not bring it back.
        OR xxHash64(concat(org, ':', source, ':', event_id)) IN (
            SELECT identity FROM ${database}.deleted_events
            WHERE identity IN (SELECT xxHash64(concat(org, ':', source, ':', event_id)) FROM ${database}.missed_deliveries)
                AND deletion IN (SELECT id FROM ${database}.deletions))) AS arrived
FROM ${database}.missed_deliveries AS missed
GROUP BY org, source, hook, event_id;
