-- Rejected events with their payloads (needs --payloads). The analyst cannot read them.
CREATE VIEW ${database}.v_rejected_events_with_payloads
(
    state String COMMENT 'open, or else replayed or dropped, as hookline rejects decided'
) AS
SELECT
    *,
    multiIf(
        (topic, topic_id, kafka_partition, kafka_offset, reason, event_id) IN (
            SELECT topic, topic_id, kafka_partition, kafka_offset, reason, event_id
            FROM ${database}.reject_decisions WHERE decision = 'replayed'), 'replayed',
        (topic, topic_id, kafka_partition, kafka_offset, reason, event_id) IN (
            SELECT topic, topic_id, kafka_partition, kafka_offset, reason, event_id
            FROM ${database}.reject_decisions WHERE decision = 'dropped'), 'dropped',
        'open') AS state
FROM ${database}.rejected_events FINAL;
