-- Every event, once, without its payload.
-- It reads as the auditor, because the analyst cannot read the table: see V002__users.sql.
CREATE VIEW ${database}.v_events DEFINER = hookline_auditor SQL SECURITY DEFINER AS
SELECT * EXCEPT (payload) FROM ${database}.normalized_events FINAL;
