-- What `hookline reconcile` has found in the providers' lists of deliveries. All times are the provider's.
CREATE TABLE IF NOT EXISTS ${database}.hook_checks
(
    org           LowCardinality(String) COMMENT 'organisation',
    source        LowCardinality(String) COMMENT 'provider, such as github',
    hook          String COMMENT 'the provider''s id of the webhook, or app',
    checked_from  DateTime('UTC') COMMENT 'start of the time that was compared without a gap',
    checked_until DateTime('UTC') COMMENT 'its end; the row with the latest one wins',
    kept_from     DateTime('UTC') COMMENT 'older deliveries could no longer be sent again'
)
ENGINE = ReplacingMergeTree(checked_until)
ORDER BY (org, source, hook)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE TABLE IF NOT EXISTS ${database}.missed_deliveries
(
    org          LowCardinality(String) COMMENT 'organisation',
    source       LowCardinality(String) COMMENT 'provider, such as github',
    hook         String COMMENT 'the provider''s id of the webhook, or app',
    event_id     String COMMENT 'the event that had no row',
    step         LowCardinality(String) COMMENT 'found, redelivered or arrived',
    delivered_at DateTime('UTC') COMMENT 'oldest attempt in the provider''s list'
)
ENGINE = ReplacingMergeTree
ORDER BY (org, source, hook, event_id, step, delivered_at)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

-- It searches the events itself, so a redelivery counts as soon as it is a row.
CREATE VIEW IF NOT EXISTS ${database}.v_missed_deliveries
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
        SELECT org, source, event_id FROM ${database}.normalized_events
        WHERE (org, source, event_id) IN (
            SELECT org, source, event_id FROM ${database}.missed_deliveries
            GROUP BY org, source, hook, event_id HAVING countIf(step = 'arrived') = 0)
        UNION ALL
        SELECT org, source, event_id FROM ${database}.rejected_events)) AS arrived
FROM ${database}.missed_deliveries AS missed
GROUP BY org, source, hook, event_id;

CREATE VIEW IF NOT EXISTS ${database}.v_completeness
(
    org            LowCardinality(String) COMMENT 'organisation',
    source         LowCardinality(String) COMMENT 'provider, such as github',
    hook           String COMMENT 'the provider''s id of the webhook, or app',
    complete_from  DateTime('UTC') COMMENT 'every delivery from this time to complete_until has arrived',
    complete_until DateTime('UTC') COMMENT 'checked_until, or the second before the oldest missing delivery',
    checked_until  DateTime('UTC') COMMENT 'later deliveries were not compared yet',
    missing        UInt64 COMMENT 'deliveries that have not arrived, and can still be sent again',
    redelivered    UInt64 COMMENT 'deliveries that arrived after the provider was asked again',
    expired        UInt64 COMMENT 'deliveries that never arrived, and that the provider no longer has'
) AS
WITH
    missed.event_id <> '' AND NOT missed.arrived AND missed.delivered_at >= kept_from AS is_missing,
    missed.event_id <> '' AND NOT missed.arrived AND missed.delivered_at < kept_from AS is_expired
SELECT
    org, source, hook,
    greatest(checked_from, maxIf(missed.delivered_at + 1, is_expired)) AS complete_from,
    least(checked_until, min(if(is_missing, missed.delivered_at - 1, checked_until))) AS complete_until,
    checked_until,
    countIf(is_missing) AS missing,
    countIf(missed.redelivered AND missed.arrived) AS redelivered,
    countIf(is_expired) AS expired
FROM (SELECT * FROM ${database}.hook_checks FINAL) AS checks
LEFT JOIN ${database}.v_missed_deliveries AS missed USING (org, source, hook)
GROUP BY org, source, hook, checked_from, checked_until;
