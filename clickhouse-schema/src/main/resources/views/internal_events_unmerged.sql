-- The stored rows without their payloads. It is faster than v_events, but shows duplicates until they are merged.
CREATE VIEW ${database}.internal_events_unmerged DEFINER = hookline_auditor SQL SECURITY DEFINER AS
-- v_events.sql explains this line, and why identity() must hide the key.
WITH rowNumberInBlock() AS no_predicate_rewrite
SELECT * EXCEPT (payload) REPLACE (identity(payload_time) AS payload_time) FROM ${database}.normalized_events;
