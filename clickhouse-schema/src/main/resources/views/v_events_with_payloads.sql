-- Every event, once, with its payload. The analyst cannot read it.
CREATE VIEW ${database}.v_events_with_payloads AS
SELECT * FROM ${database}.normalized_events FINAL;
