-- Every event with its payload (needs --payloads). The analyst cannot read it. v_events.sql explains the two branches.
CREATE VIEW ${database}.v_events_with_payloads AS
SELECT * FROM ${database}.normalized_events FINAL WHERE payload_time = 0
UNION ALL
SELECT * REPLACE (event_time AS payload_time) FROM (
    SELECT * FROM ${database}.normalized_events FINAL WHERE payload_time != 0
    SETTINGS use_skip_indexes_if_final_exact_mode = 0,
        ignore_data_skipping_indices = 'by_receipt, by_offset, by_delivery_id, by_ingest_block, by_payload_expired');
