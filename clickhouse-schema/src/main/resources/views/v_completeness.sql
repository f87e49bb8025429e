-- Webhooks, with the period in which every delivery has arrived.
CREATE VIEW ${database}.v_completeness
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
