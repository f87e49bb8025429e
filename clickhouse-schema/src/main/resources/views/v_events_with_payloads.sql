-- Every event with its payload (needs --payloads). The analyst cannot read it. v_events.sql explains the two branches.
CREATE VIEW ${database}.v_events_with_payloads AS
SELECT * REPLACE (payload_time AS event_time) FROM ${database}.normalized_events FINAL WHERE payload_time != 0
UNION ALL
SELECT * FROM ${database}.normalized_events FINAL WHERE payload_time = 0;
