-- Records the key of each inserted event, so that the audit notices if the event vanishes.
CREATE MATERIALIZED VIEW ${database}.fill_event_keys
TO ${database}.event_keys AS
SELECT
    ingest_block,
    payload_time,
    sipHash64(org, source, event_id) AS event_key
FROM ${database}.normalized_events
GROUP BY payload_time, event_key, ingest_block;
