-- The audited events, and all others that count for the same hours. PREWHERE keeps FINAL from reading all payloads.
SELECT * FROM ${database}.normalized_events FINAL
PREWHERE ${in_range} OR (org, source, person_id, toStartOfHour(event_time, 'UTC')) IN (${changed_hours})
