-- Rejected events, with the reason. It has no payloads, and adds the state: open, replayed or dropped.
CREATE VIEW ${database}.v_rejected_events
(
    state String COMMENT 'open, or else replayed or dropped, as hookline rejects decided'
) DEFINER = hookline_auditor SQL SECURITY DEFINER AS
-- v_events.sql explains this line.
WITH rowNumberInBlock() AS no_predicate_rewrite
SELECT
    * EXCEPT (payload),
    multiIf(
        (topic, topic_id, kafka_partition, kafka_offset, reason, event_id) IN (
            SELECT topic, topic_id, kafka_partition, kafka_offset, reason, event_id
            FROM ${database}.reject_decisions WHERE decision = 'replayed'), 'replayed',
        (topic, topic_id, kafka_partition, kafka_offset, reason, event_id) IN (
            SELECT topic, topic_id, kafka_partition, kafka_offset, reason, event_id
            FROM ${database}.reject_decisions WHERE decision = 'dropped'), 'dropped',
        'open') AS state
FROM ${database}.rejected_events FINAL;
